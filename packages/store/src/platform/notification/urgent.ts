import type { Delivery } from './port.ts';

/** Somebody waits for these at this moment, so they go before other messages. */
export const urgentEvents: readonly Delivery['event'][] = [
  'page',
  'signInCode',
  'confirmationCode',
  'reset',
  'recovery',
];

export const isUrgent = ({ event }: Pick<Delivery, 'event'>): boolean => urgentEvents.includes(event);

/** Names for the list of deliveries. */
import { notifications as en } from '../en/pages/notifications.ts';
import { labelOrId } from '../labels.ts';
import type { Locale } from '../translate.ts';
import { notifications as zh } from '../zh-CN/pages/notifications.ts';

const names: Record<Locale, Readonly<Record<string, string>>> = { en, 'zh-CN': zh };

export const deliveryEventName = (locale: Locale, event: string): string =>
  names[locale][event] ?? labelOrId(locale, 'ticketEvent', event);

/** Undefined for a person or a webhook, which has a name of its own. */
export const recipientKindName = (locale: Locale, recipient: string): string | undefined =>
  /^(requester|(contact|cc)-\d+)$/.test(recipient)
    ? names[locale][recipient.replace(/-\d+$/, '')]
    : undefined;

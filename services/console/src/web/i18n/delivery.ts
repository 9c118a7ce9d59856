import { type DeliveryTranslate, deliveryMessages } from '@perennial/messages/delivery';
import { useMessages } from './hooks.ts';

export type { DeliveryTranslate };

export const useDeliveryT = (): DeliveryTranslate => useMessages(deliveryMessages);

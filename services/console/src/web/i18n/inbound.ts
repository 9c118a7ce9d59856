import { type InboundTranslate, inboundMessages } from '@perennial/messages/inbound';
import { useMessages } from './hooks.ts';

export type { InboundTranslate };

export const useInboundT = (): InboundTranslate => useMessages(inboundMessages);

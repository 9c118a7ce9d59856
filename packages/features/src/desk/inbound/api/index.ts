export { inboundSchema, senderSchema } from './responses.ts';

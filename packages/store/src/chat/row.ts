import type { Turn } from '@perennial/domain/chat/rules';

/** `{tenant}/{chat}/{seq}`. The daily purge deletes a turn after `expiresAt`. */
export type ChatTurnRow = { _id: string; tenant: string; customer: string; expiresAt: Date; turn: Turn };

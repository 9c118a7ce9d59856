import type { Turn } from '@perennial/domain/desk/chat/rules';

/** `{tenant}/{chat}/{seq}`. The daily purge deletes a turn after `expiresAt`. */
export type ChatTurnRow = { _id: string; tenant: string; customer: string; expiresAt: Date; turn: Turn };

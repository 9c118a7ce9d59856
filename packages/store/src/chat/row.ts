import type { Turn } from '@perennial/domain/chat/rules';

/** `{tenant}/{chat}/{seq}`. MongoDB deletes a turn after `expiresAt`. */
export type ChatTurnRow = { _id: string; tenant: string; customer: string; expiresAt: Date; turn: Turn };

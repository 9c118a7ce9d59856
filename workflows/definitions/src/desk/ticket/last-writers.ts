/** Detects that somebody else has written while a message was being composed. */

import { isWriting } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { isRule } from '@perennial/domain/scope/rules';

/** The last message of each of the last two authors, oldest first: one of them is always somebody else's. */
export type LastWriters = { by: string; seq: number }[];

export const lastWritersAfter = (before: LastWriters, events: readonly TicketEvent[]): LastWriters =>
  events
    .filter((event) => isWriting(event) && !isRule(event.actor))
    .reduce(
      (writers, { actor: { id }, seq }) =>
        [...writers.filter(({ by }) => by !== id), { by: id, seq }].slice(-2),
      before,
    );

export const hasOthersAfter = (writers: LastWriters, actor: string, seenSeq: number): boolean =>
  writers.some(({ by, seq }) => by !== actor && seq > seenSeq);

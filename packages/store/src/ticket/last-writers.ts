import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { isEnded } from '@perennial/domain/ticket/rules';
import type { Writer } from '@perennial/domain/ticket/turn/rules';
import type { TicketRepository } from './port.ts';

export type LastWriterOf = (record: TicketRecord) => Writer | undefined;

/** Reads the timeline only for open tickets whose record does not say who wrote last. */
export const lastWritersOf = async (
  tickets: TicketRepository,
  tenant: string,
  records: readonly TicketRecord[],
): Promise<LastWriterOf> => {
  const older = records.filter(({ lastWriter, seq, state }) => !lastWriter && seq > 1 && !isEnded(state));
  const read = older.length > 0 ? await tickets.exchanges(tenant, older) : undefined;
  return ({ no, lastWriter }) => lastWriter ?? read?.get(no)?.lastWriter;
};

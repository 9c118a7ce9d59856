/** What a digest says: open tickets by time to breach, credits to decide, approvals to sign, the newest checkpoint. */

import type { DigestFacts } from '@perennial/compose/digest';
import { titleIn } from '@perennial/compose/summary/read';
import type { Person } from '@perennial/domain/customers/register/schema';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { unresolvedStates } from '@perennial/domain/desk/ticket/rules';
import { waitsFor } from '@perennial/domain/platform/approval/quorum/rules';
import { printCheckpoint } from '@perennial/domain/platform/audit/printed-checkpoint';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

export type FactsStore = Pick<Store, 'tickets' | 'credits' | 'approvals' | 'seals' | 'registers'>;

const listed = 20;
const maxRecords = 2_000;

/** The earliest due time of the SLA clocks that have not stopped, breached ones included. */
const earliestDue = ({ clocks }: TicketRecord): number | null =>
  clocks
    .filter((c) => c.kind === 'sla' && c.stoppedAt === undefined && c.state !== 'cancelled')
    .reduce<number | null>(
      (first, { dueAt }) => (dueAt === null || (first !== null && first <= dueAt) ? first : dueAt),
      null,
    );

const byDue = (a: { no: string; dueAt: number | null }, b: { no: string; dueAt: number | null }): number =>
  (a.dueAt ?? Number.MAX_SAFE_INTEGER) - (b.dueAt ?? Number.MAX_SAFE_INTEGER) || (a.no < b.no ? -1 : 1);

export const digestFacts = async (
  { tickets, credits, approvals, seals, registers }: FactsStore,
  scope: Scope,
  { id, timeZone, locale }: Person,
  { day, now }: { day: string; now: number },
): Promise<DigestFacts> => {
  const records = await everyItem(
    (page) => tickets.list(scope, { ...page, state: unresolvedStates }),
    maxRecords,
  );
  const open = records
    .map((record) => ({
      no: record.no,
      title: record.title,
      level: record.level,
      dueAt: earliestDue(record),
    }))
    .sort(byDue);
  const proposed = await everyItem(
    (page) => credits.list(scope, { ...page, state: ['proposed', 'disputed'] }),
    maxRecords,
  );
  const names = new Map<string, string | undefined>();
  for (const customer of new Set(proposed.map((credit) => credit.customer)))
    names.set(customer, (await registers.get(scope, 'customers', customer))?.name);
  const pending = await everyItem((page) => approvals.list(scope, { ...page, state: 'pending' }), maxRecords);
  const note = await seals.checkpoint(scope.tenant);
  return {
    day,
    timeZone,
    now,
    tickets: open.slice(0, listed),
    more: Math.max(0, open.length - listed),
    credits: proposed.map(({ ticket, customer }) => ({
      ticket,
      customerName: names.get(customer) ?? customer,
    })),
    approvals: pending.map((record) => ({
      title: titleIn(record, locale),
      missing: record.missing,
      mine: waitsFor(record, id, ['lead'], now),
    })),
    checkpoint: note === undefined ? undefined : printCheckpoint(note),
  };
};

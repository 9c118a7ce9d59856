/** What the verifier needs besides the year's part of the log, to derive the totals from logged events. */
import type { Range } from '@perennial/domain/platform/audit/bundle/layout';
import type { AuditEvent } from '@perennial/domain/platform/audit/rules';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';
import { z } from 'zod';
import type { ExportedYear } from './item.ts';
import type { Proof } from './proofs.ts';

type Related = {
  /** Of the year's tickets, credits, outages and ledger entries, but logged before or after the year. */
  events: Proof[];
  /** Tickets of other contracts. Older events do not name a ticket's contract. */
  elsewhere: string[];
  /** Streams that changed during the export, so that the records and the log may differ. */
  changing: string[];
};

type Export = { recorded: string[]; changing: string[]; leaves: Range; size: number };

const entry = z.object({ contract: z.unknown(), date: z.string() });
const downtime = z.object({ from: z.number(), to: z.number().nullable() });

const isTotalled = (stream: string): boolean => /^(ticket|credit|outage|ledger)\//.test(stream);

/** A ledger and a site's outages go on for years, and an auditor may read only this one. */
const concerns = (
  { contract, year, period }: ExportedYear,
  { record, changes: [change] }: AuditEvent,
): boolean => {
  if (record.type === 'ledger') {
    const posted = entry.parse(change?.new);
    return posted.contract === contract.id && posted.date <= year.to;
  }
  if (record.type !== 'outage') return true;
  return [change?.old, change?.new]
    .flatMap((span) => (span ? downtime.parse(span) : []))
    .some(({ from, to }) => from < period.to && (to ?? from) >= period.from);
};

export const relatedOf = async (
  of: ExportedYear,
  { recorded, changing, leaves, size }: Export,
): Promise<Related> => {
  const { store, scope, contract } = of;
  const owner = { tenant: scope.tenant, customer: contract.customer };
  const known = new Set(recorded);
  const others = (await store.customerLog.streamsIn(owner, leaves)).filter(
    (one) => isTotalled(one) && !known.has(one),
  );
  const outside = await Promise.all(
    [
      { from: 0, to: leaves.from },
      { from: leaves.to, to: size },
    ].map((range) => store.customerLog.eventsOf(owner, [...recorded, ...others], range)),
  );
  const elsewhere: string[] = [];
  for (const [type, no = ''] of others.map((stream) => stream.split('/'))) {
    const ticket = type === 'ticket' && (await store.tickets.get(scope, no));
    if (ticket && ticket.record.contract.id !== contract.id) elsewhere.push(no);
  }
  return {
    events: outside
      .flat()
      .filter(({ event }) => concerns(of, event))
      .map(({ leaf, event }) => ({ leaf, event: canonicalize(event) })),
    elsewhere,
    changing: [...new Set(changing.filter(isTotalled))],
  };
};

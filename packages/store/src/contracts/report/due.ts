/** Promises to customers by the instant they were due: of open tickets from their clocks, of archived ones from their index. */

import { outcomeOf } from '@perennial/domain/contracts/attainment/attainment';
import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { narrowedTo } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { asIs, inPeriod } from '../../core/reach.ts';
import { ticketNo } from '../../desk/ticket/number.ts';
import { staffOnlyTickets } from '../../desk/ticket/readers.ts';
import { equal, placesOf } from '../../platform/archive-index/find.ts';
import { duesOf, promisesOf, readDues, readPromises } from '../../platform/archive-index/promises.ts';
import { columnOf, duesIn, pageSize, wordAt } from '../../platform/archive-index/row.ts';
import type { DueCount, DueRange } from './port.ts';

type Whose = Pick<DueCount, 'customer' | 'module' | 'group'>;
type Told = { number: number; record: Whose & Pick<TicketRecord, 'clocks' | 'sources'> };

const told = {
  '_id': 0,
  'number': 1,
  'record.customer': 1,
  'record.module': 1,
  'record.sources': 1,
  'record.group': 1,
  'record.clocks': 1,
} as const;

type Decided = Pick<DueCount, 'level' | 'isMet'> & { index: number };

/** Promises to the customer that were kept or broken, with their place among all of the ticket. */
const decidedIn = (promises: string, now: number): Decided[] =>
  readPromises(promises).flatMap((promise, index) => {
    const outcome = promise.kind === 'sla' ? outcomeOf({ ...promise, count: 1 }, now) : undefined;
    if (outcome === undefined || outcome === 'running') return [];
    return [{ index, level: promise.level, isMet: outcome === 'met' }];
  });

/** Counts what is equal in all that is told of it. */
const tally = ({ bounds, now }: DueRange) => {
  const counts = new Map<string, DueCount>();
  // Many tickets share a word.
  const decided = new Map<string, Decided[]>();
  return {
    add: (whose: Whose, promises: string, dues: string): void => {
      const known = decided.get(promises) ?? decidedIn(promises, now);
      decided.set(promises, known);
      if (known.length === 0) return;
      const instants = readDues(dues);
      for (const { index, level, isMet } of known) {
        const dueAt = instants[index] ?? now;
        const span = bounds.findLastIndex((bound) => bound <= dueAt);
        if (span < 0 || span >= bounds.length - 1) continue;
        const key = `${whose.customer}/${whose.module}/${whose.group}/${level}/${isMet}/${span}`;
        const same = counts.get(key);
        if (same) same.count += 1;
        else counts.set(key, { ...whose, level, isMet, span, count: 1 });
      }
    },
    counts: () => [...counts.values()],
  };
};

export const dueCounts = async (
  rows: StoreContext['rows'],
  scope: Scope,
  range: DueRange,
): Promise<DueCount[]> => {
  const { tenant, customer } = scope;
  const of = { tenant, ...(customer === undefined ? {} : { customer }) };
  const open = await rows.tickets
    .find({ ...of, ...inPeriod(scope, 'openedAt', asIs) })
    .project<Told>(told)
    .toArray();
  const { add, counts } = tally(range);
  const uncounted = await staffOnlyTickets(rows, tenant);
  const seen = new Set(open.map(({ number }) => number));
  const { from = 0, to = Number.MAX_SAFE_INTEGER } = narrowedTo(scope, { to: range.bounds.at(-1) });
  // Read last, so that what is archived between the two looks is found in both, and counts once.
  for (const page of await rows.archiveIndex.find({ tenant }).toArray()) {
    const of = (['customer', 'module', 'group', 'promises'] as const).map((name) => columnOf(page, name));
    const columns = [...of, duesIn(page)];
    for (const place of placesOf(page, equal('customer', customer), { from, to }, range.bounds[0])) {
      const number = page.page * pageSize + place;
      if (seen.has(number) || uncounted.has(ticketNo(number))) continue;
      const [whose = '', module = '', group, promises = '[]', dues = ''] = columns.map(
        (column) => column.words[wordAt(column, place)],
      );
      add({ customer: whose, module, ...(group === undefined ? {} : { group }) }, promises, dues);
    }
  }
  for (const { number, record } of open) {
    if (uncounted.has(ticketNo(number))) continue;
    const { clocks, sources: _, ...whose } = record;
    add({ ...whose, module: reportedPlace(record, 'module') }, promisesOf({ clocks }), duesOf({ clocks }));
  }
  return counts();
};

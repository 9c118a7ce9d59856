/** Follows a ticket in the transaction of its flush: triage moves its share, closing draws it, cancelling gives it back. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { openHolding } from '@perennial/domain/contracts/entitlement/open-counter';
import { release } from '@perennial/domain/contracts/entitlement/release';
import { reserve } from '@perennial/domain/contracts/entitlement/reserve';
import { ticketWork } from '@perennial/domain/contracts/entitlement/service-of';
import { settle } from '@perennial/domain/contracts/entitlement/settle';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { continuedAs } from '../../desk/ticket/going-on.ts';
import type { ContractRef, KnownContracts } from '../../desk/ticket/known-contracts.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import type { CalendarRepository } from '../calendar/repository.ts';
import { asFarAs } from './as-far-as.ts';
import {
  type Book,
  type Cause,
  counterId,
  holderOf,
  holdingId,
  isCounted,
  openBook,
  type Ticket,
} from './book.ts';
import type { HoldingRow } from './holding-row.ts';
import {
  heldUse,
  hoursOf,
  isExempt,
  type Use,
  unitsForeseen,
  unitsUsed,
  useOf,
  withOrdered,
} from './use-of.ts';

const kinds: ReadonlySet<string> = new Set([
  'triaged',
  'retyped',
  'closed',
  'cancelled',
] satisfies TicketEvent['kind'][]);

/** Most flushes change nothing a contract counts; those are told by their events alone. */
export const changesUse = (events: TicketEvent[], { state }: Pick<TicketRecord, 'state'>): boolean =>
  events.some(({ kind }) => kinds.has(kind) || (kind === 'work-logged' && state === 'closed'));

export type Step = { record: TicketRecord; cause: Cause };

type Deps = { calendars: Pick<CalendarRepository, 'lookup'>; contractOf: KnownContracts };

/** What a ticket holds by the clause it was granted under, and what it would draw on today. */
type Share = {
  record: TicketRecord;
  cause: Cause;
  held?: { ticket: Ticket; use: Use; row: HoldingRow };
  asked?: Use;
  exempt: boolean;
};

const shareOf = (
  { record, cause }: Step,
  row: HoldingRow | undefined,
  contractOf: (ref: ContractRef) => Contract | undefined,
): Share => {
  const contract = contractOf(record);
  const asked = contract && useOf(contract, record);
  const held = row && { ticket: holderOf(row), use: heldUse(row, contractOf(refOf(row))), row };
  const exempt = contract !== undefined && isExempt(contract, ticketWork(record.type, record.requestKind));
  return { record, cause, exempt, ...(held ? { held } : {}), ...(asked ? { asked } : {}) };
};

export const refOf = ({ tenant, contract: id, version }: HoldingRow): ContractRef => ({
  tenant,
  contract: { id, version },
});

/** Returns everything to the counter, before the work moves to another service or period. */
export const leave = (book: Book, { held, cause }: Pick<Share, 'held' | 'cause'>): void => {
  if (!held) return;
  const { ticket, use, row } = held;
  const nothing = asFarAs(
    (units) => settle(book.counterOf(ticket, use), row.holding, units, use.clause.atZero),
    0,
  );
  book.enter(ticket, use, nothing, 'released', cause);
};

const giveBack = (book: Book, { held, cause }: Share): void => {
  if (!held) return;
  const { ticket, use, row } = held;
  const given = release(book.counterOf(ticket, use), row.holding);
  if (given.ok)
    book.enter(
      ticket,
      use,
      { ...given, uncovered: row.holding.settled ? row.uncovered : 0 },
      'released',
      cause,
    );
};

const count = (
  book: Book,
  { record, cause }: Share,
  { ticket, use, row }: { ticket: Ticket; use: Use; row: HoldingRow | undefined },
  units: number,
): void => {
  const verb = isEnded(record.state) ? 'drawn' : 'reserved';
  // What a reopened ticket drew stays drawn until it is closed again.
  if (verb === 'reserved' && row?.holding.settled) return;
  const counter = book.counterOf(ticket, use);
  const holding = row?.holding ?? openHolding(counter, record.no);
  const act = verb === 'drawn' ? settle : reserve;
  book.enter(
    ticket,
    use,
    asFarAs((n) => act(counter, holding, n, use.clause.atZero), units),
    verb,
    cause,
  );
};

const follow = async (book: Book, share: Share, { calendars }: Deps): Promise<void> => {
  const { record, held, asked, exempt } = share;
  const { priced = [], ordered = [] } = held?.row ?? {};
  const done = ordered.filter(({ isDone }) => isDone);
  // Its work goes on in another ticket, so it also returns what it drew when it was closed.
  if (continuedAs(record)) return leave(book, share);
  if (record.state === 'cancelled')
    return held && done.length > 0
      ? count(book, share, held, withOrdered(held.use, 0, done))
      : giveBack(book, share);
  const moves = held && (exempt || (asked && held.row.service !== asked.service));
  if (moves) leave(book, share);
  const now = held && !moves ? held : asked && { ticket: record, use: asked, row: undefined };
  if (!now) return;
  const isWhole = now.use.unit !== 'hours' && now.use.unit !== 'days' && isCounted(now.use);
  // Only hours and days can be divided between a priced visit and the rest of its ticket.
  const isPaidFor = priced.includes(record.no) || (priced.length > 0 && isWhole);
  const work = (record.work ?? []).filter(({ source = '' }) => !priced.includes(source));
  const units =
    record.state === 'closed'
      ? unitsUsed(now.use, { work }, await calendars.lookup(record.tenant, hoursOf(now.use)))
      : unitsForeseen(now.use, record);
  count(
    book,
    share,
    now,
    withOrdered(now.use, isPaidFor ? 0 : units, record.state === 'closed' ? done : ordered),
  );
};

/** What was priced or ordered under a merged or refiled ticket goes along with its work. */
const handOver = async ({ rows }: StoreContext, session: Session, { record, held }: Share): Promise<void> => {
  const no = continuedAs(record);
  const { priced = [], ordered = [] } = held?.row ?? {};
  if (!no || priced.length + ordered.length === 0) return;
  await rows.holdings.updateOne(
    { _id: holdingId({ ...record, no }), customer: record.customer },
    {
      $addToSet: {
        priced: { $each: priced.map((one) => (one === record.no ? no : one)) },
        ordered: { $each: ordered },
      },
    },
    { session },
  );
};

/** Of a contract that counts nothing a ticket holds nothing, unless an earlier version of it did count. */
const mayCount = async (steps: Step[], contractsOf: KnownContracts): Promise<Step[]> => {
  if (steps.length === 0) return [];
  const contractOf = await contractsOf(steps.map((s) => s.record));
  return steps.filter(({ record }) => {
    const contract = contractOf(record);
    return contract !== undefined && (contract.services !== undefined || contract.version > 1);
  });
};

/** One step per ticket. Absolute: a step that is repeated changes nothing. */
export const followAll = async (
  context: StoreContext,
  session: Session,
  given: Step[],
  deps: Deps,
): Promise<Entry[]> => {
  const { rows } = context;
  const steps = await mayCount(given, deps.contractOf);
  if (steps.length === 0) return [];
  const ids = steps.map(({ record }) => holdingId(record));
  const known = await rows.holdings.find({ _id: { $in: ids } }, { session }).toArray();
  const rowOf = new Map(known.map((row) => [row._id, row]));
  const contractOf = await deps.contractOf([...steps.map((s) => s.record), ...known.map(refOf)]);
  const shares = steps.map((step) => shareOf(step, rowOf.get(holdingId(step.record)), contractOf));
  const counters = shares.flatMap(({ record, held, asked }) =>
    [held?.use, asked].flatMap((use) => (use && isCounted(use) ? [counterId(record, use)] : [])),
  );
  const book = await openBook(rows, session, counters, known);
  for (const share of shares) await follow(book, share, deps);
  await book.write();
  for (const share of shares) await handOver(context, session, share);
  return book.entries();
};

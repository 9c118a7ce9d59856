import { allRecordLayouts } from '@perennial/domain/platform/record/layout';
import { batched } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { type Guarded, numberGuard } from '../../platform/number/guard.ts';

/** A tenant's first number is this plus one. */
export const firstNumber = 1_000;

const stems: Record<NumberKind, string> = {
  ...Object.fromEntries(allRecordLayouts.flatMap(([, { name, prefix }]) => (prefix ? [[name, prefix]] : []))),
  ticket: 'T-',
  migration: 'M-',
  upgrade: 'U-',
  change: 'C-',
  notice: 'N-',
  article: 'K-',
};
/** A key of `stems`, or the name of a record type. */
export type NumberKind = string;
const withWorkflow: readonly NumberKind[] = ['ticket', 'migration', 'upgrade'];

export const ticketNo = (number: number): string => `${stems.ticket}${number}`;

const counterId = (tenant: string, kind: NumberKind): string => `${tenant}/${kind}`;

/** Matches the ids of these counters; the collection holds others too. */
export const counterIds = new RegExp(`^[^/]+/(${Object.keys(stems).join('|')})$`);

/** The newest ticket number allocated. */
export const counterOf = async ({ counters }: StoreContext['rows'], tenant: string): Promise<number> =>
  firstNumber + ((await counters.findOne({ _id: counterId(tenant, 'ticket') }))?.value ?? 0);

/** The same for every tenant that has any. */
export const newestNumbers = async ({
  counters,
}: StoreContext['rows']): Promise<{ tenant: string; newest: number }[]> => {
  const end = counterId('', 'ticket');
  return (await counters.find({}).toArray())
    .filter(({ _id }) => _id.endsWith(end))
    .map(({ _id, value }) => ({ tenant: _id.slice(0, -end.length), newest: firstNumber + value }));
};

/** Ensures that `number` is not allocated again. */
export const raiseCounter = async (
  { counters }: StoreContext['rows'],
  { tenant, kind, number }: { tenant: string; kind: NumberKind; number: number },
  session?: Session,
): Promise<void> => {
  await counters.updateOne(
    { _id: counterId(tenant, kind) },
    { $max: { value: number - firstNumber } },
    { upsert: true, ...(session ? { session } : {}) },
  );
};

/** A restore interrupts the traffic, so Temporal is asked only after a pause this long and never under load. */
const idleMs = 2_000;
/** While Temporal is unreachable, one caller in this period waits for its timeout. */
const retryMs = 15_000;

export const numberAllocator = (
  { rows, numbers = numberGuard() }: Guarded<Pick<StoreContext, 'rows'>>,
  kind: NumberKind = 'ticket',
) => {
  const increment = async (tenant: string, count: number, floor: number): Promise<number> => {
    const row = await rows.counters.findOneAndUpdate(
      { _id: counterId(tenant, kind) },
      [{ $set: { value: { $add: [{ $max: ['$value', floor - firstNumber, 0] }, count] } } }],
      { upsert: true, returnDocument: 'after' },
    );
    if (!row) throw new Error(`failed to increment the counter ${counterId(tenant, kind)}`);
    return firstNumber + row.value - count + 1;
  };

  const nextChecks = new Map<string, { at: number; failed: boolean }>();
  /** Allocates `count` consecutive numbers and returns the first. */
  const take = async (tenant: string, count: number): Promise<number> => {
    const series = { tenant, kind, stem: stems[kind] ?? '' };
    let first = await increment(tenant, count, numbers.floor(series));
    const check = nextChecks.get(tenant);
    if (withWorkflow.includes(kind) && (!check || check.at <= performance.now())) {
      const started = await numbers.highestStarted(series, first);
      if (started !== undefined && started >= first) first = await increment(tenant, count, started);
      const failed = started === undefined;
      nextChecks.set(tenant, { at: performance.now() + (failed ? retryMs : idleMs), failed });
    } else if (check && !check.failed) check.at = performance.now() + idleMs;
    numbers.record(series, first + count - 1);
    return first;
  };

  /** The tenant's next number. If its record then fails, the number stays unused: gaps are allowed, repeats are not. */
  return batched(async (tenants: string[]): Promise<number[]> => {
    const next = new Map<string, number>();
    for (const tenant of new Set(tenants))
      next.set(tenant, await take(tenant, tenants.filter((t) => t === tenant).length));
    return tenants.map((tenant) => {
      const number = next.get(tenant) ?? Number.NaN;
      next.set(tenant, number + 1);
      return number;
    });
  });
};

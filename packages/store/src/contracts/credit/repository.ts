import { periodRange } from '@perennial/domain/contracts/attainment/period';
import type { CreditState } from '@perennial/domain/contracts/credit/rules';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import { textCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { positionAt, reach } from '../../core/reach.ts';
import { readPage } from '../../core/read-page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { KnownContracts } from '../../desk/ticket/known-contracts.ts';
import { staffOnlyTickets } from '../../desk/ticket/readers.ts';
import { decideCredit } from './decide.ts';
import type { CreditRecord } from './port.ts';
import { recordOf } from './row.ts';
import type { CreditRow } from './stored.ts';

/** Each credit is judged in its own contract's time zone. */
const within = async (
  { rows }: StoreContext,
  filter: mongo.Filter<CreditRow>,
  period: string,
): Promise<mongo.Filter<CreditRow>> => {
  const zones = await rows.credits.distinct('timeZone', filter);
  const ranges = zones.map((timeZone) => {
    const { from, to } = periodRange(period, timeZone);
    return { timeZone, position: { $gte: positionAt(from), $lt: positionAt(to) } };
  });
  return ranges.length === 0 ? { _id: { $in: [] } } : { $or: ranges };
};

/** The mark of a page comes from the caller: it may not reach beyond an auditor's period. */
const betweenPositions = ({ period }: Scope, before: string | undefined) => {
  if (period === undefined) return before === undefined ? undefined : { $lt: before };
  const end = positionAt(period.to);
  return { $gte: positionAt(period.from), $lt: before !== undefined && before < end ? before : end };
};

/** A void ticket's credit is shown to its customer only if it had been agreed, because its reversal is on their account. */
const withoutRefiled = async (
  { rows }: StoreContext,
  { tenant, customer }: Scope,
): Promise<mongo.Filter<CreditRow>> =>
  customer === undefined
    ? {}
    : { $nor: [{ state: 'void', ticket: { $in: [...(await staffOnlyTickets(rows, tenant))] } }] };

export const creditRepository = (store: StoreContext, contractOf: KnownContracts) => ({
  /** By due instant, latest first. `period` is `2026`, `2026-Q1` or `2026-03`. */
  async list(
    scope: Scope,
    {
      contract,
      period,
      state,
      limit,
      cursor,
    }: { contract?: string; period?: string; state?: CreditState[]; limit: number; cursor?: string },
  ): Promise<Page<CreditRecord>> {
    const own = reach(scope, 'credit.read');
    if (!own) return { items: [] };
    const before = textCursor(cursor);
    const position = betweenPositions(scope, before);
    const whose = { ...own, ...(contract === undefined ? {} : { contract }) };
    return readPage(store.rows.credits, {
      filter: {
        ...whose,
        ...(await withoutRefiled(store, scope)),
        ...(period === undefined ? {} : await within(store, whose, period)),
        ...(state === undefined ? {} : { state: { $in: state } }),
        ...(position === undefined ? {} : { position }),
      },
      sort: { position: -1, _id: -1 },
      limit,
      item: recordOf,
      cursorKey: (row) => row.position,
    });
  },
  async get(scope: Scope, id: string): Promise<CreditRecord | undefined> {
    const { tenant, customer } = scope;
    const row = await store.rows.credits.findOne({
      _id: tenantKey(tenant, id),
      ...(await withoutRefiled(store, scope)),
    });
    const own = row && (customer === undefined || row.customer === customer);
    return own && isWithinPeriod(scope, Number.parseInt(row.position, 10)) ? recordOf(row) : undefined;
  },
  decide: decideCredit(store, contractOf),
});

export type CreditRepository = ReturnType<typeof creditRepository>;

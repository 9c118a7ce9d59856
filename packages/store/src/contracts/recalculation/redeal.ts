/** Deals the allowances of changed periods out again, in the order in which the work was opened. Pure. */

import { priceOf } from '@perennial/domain/billing/overage/price';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { openHolding } from '@perennial/domain/contracts/entitlement/open-counter';
import { reserve } from '@perennial/domain/contracts/entitlement/reserve';
import type { Counter, Grant } from '@perennial/domain/contracts/entitlement/rules';
import { settle } from '@perennial/domain/contracts/entitlement/settle';
import { asFarAs } from '../entitlement/as-far-as.ts';
import { type HoldingRow, openingPrefix } from '../entitlement/holding-row.ts';
import { unitsOf } from '../entitlement/ledger.ts';
import type { Use } from '../entitlement/use-of.ts';

/** A holding, and where it belongs. */
export type Placed = { row: HoldingRow; contract: Contract; use: Use };

export type Dealt = { old: HoldingRow; row: HoldingRow };

export const unitId = ({ holding, unit }: HoldingRow): string => `${holding.counter}/${unit}`;

export const amountOf = ({ unit, holding, rate }: HoldingRow): number => priceOf(unit, holding.billed, rate);

/** Work that was billed keeps its rate. */
export const moved = ({ row, contract, use }: Placed): HoldingRow => {
  const place = { contract: contract.id, version: contract.version, period: use.period };
  const { currency } = use;
  const rate = row.ticket.startsWith(openingPrefix) ? undefined : use.rate;
  return {
    ...row,
    ...place,
    ...(row.holding.billed === 0 && rate !== undefined && currency !== undefined && { rate, currency }),
    holding: { ...row.holding, counter: use.counter.key },
    past: row.past.map((state) =>
      state.service === row.service && state.period === row.period ? { ...state, ...place } : state,
    ),
  };
};

const openedAt = ({ row }: Placed): number => (row.past[0] ?? row).since;

/** `members` are all the holdings of one counter. Its limit is that of their newest contract version. */
export const redeal = (
  members: readonly Placed[],
  grants: Grant[],
): { counter: Counter; version: number; dealt: Dealt[] } => {
  const newest = members.reduce((a, b) => (b.contract.version > a.contract.version ? b : a));
  let counter: Counter = { ...newest.use.counter, ...(grants.length > 0 && { grants }) };
  const inOrder = members.toSorted(
    (a, b) => openedAt(a) - openedAt(b) || a.row._id.localeCompare(b.row._id, 'en', { numeric: true }),
  );
  const dealt = inOrder.map((placed): Dealt => {
    const { row, use } = placed;
    const act = row.holding.settled ? settle : reserve;
    const atZero = row.ticket.startsWith(openingPrefix) ? 'refuse' : use.clause.atZero;
    const counted = asFarAs(
      (units) => act(counter, openHolding(counter, row.ticket), units, atZero),
      unitsOf(row),
    );
    counter = counted.counter;
    return { old: row, row: { ...moved(placed), holding: counted.holding, uncovered: counted.uncovered } };
  });
  return { counter, version: newest.contract.version, dealt };
};

/** Moves units of a holding from its allowance to overage, or back if `units` is negative. */
export const billed = <T extends Pick<Counter, 'reserved' | 'drawn' | 'billed'>>(
  of: T,
  isSettled: boolean,
  units: number,
): T => ({
  ...of,
  billed: of.billed + units,
  ...(isSettled ? { drawn: of.drawn - units } : { reserved: of.reserved - units }),
});

/** The grant that covers a holding's new overage until the customer's owner has signed. */
export const deferralOf = ({ ticket }: HoldingRow): string => `recalculation/${ticket}`;

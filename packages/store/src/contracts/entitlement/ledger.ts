/** A holding keeps its earlier states, so that a report reads it as it was at the end of its period. */
import { priceOf } from '@perennial/domain/billing/overage/price';
import { canonicalize } from '../../core/canonicalize.ts';
import type { Collections } from '../../core/collections.ts';
import type { HoldingRow, HoldingState } from './holding-row.ts';
import type { Charge, UseTotal } from './port.ts';

export const stateOf = ({
  _id,
  tenant,
  customer,
  ticket,
  at,
  past,
  priced,
  ordered,
  ...state
}: HoldingRow): HoldingState => state;

/** A state that is dated before earlier ones replaces them, as when a session is recorded after it was held. */
export const withHistory = (old: HoldingRow | undefined, given: HoldingRow): HoldingRow => {
  if (!old) return given;
  const next = {
    ...given,
    ...(old.priced && { priced: old.priced }),
    ...(old.ordered && { ordered: old.ordered }),
  };
  const unchanged = { ...next, since: old.since, past: old.past };
  if (canonicalize(stateOf(unchanged)) === canonicalize(stateOf(old))) return unchanged;
  return { ...next, past: [...old.past, stateOf(old)].filter(({ since }) => since < next.since) };
};

/** Undefined before the work was opened. */
export const stateBefore = (row: HoldingRow, until: number): HoldingState | undefined =>
  [...row.past, row].findLast(({ since }) => since < until);

export const unitsOf = ({ holding, uncovered }: HoldingState): number =>
  holding.reserved + holding.drawn + holding.billed + uncovered;

export const everHeldUnder = (tenant: string, contract: string) => ({
  $or: [
    { tenant, contract },
    { tenant, 'past.contract': contract },
  ],
});

/** The number of the ticket or run. A run has a holding `{no}/{customer}` for each of its customers. */
export const subjectOf = ({ ticket }: Pick<HoldingRow, 'ticket'>): string => ticket.replace(/\/[^/]+$/, '');

const chargeOf = (row: HoldingRow, state: HoldingState, at: number, sign: 1 | -1): Charge => {
  const { service, period, unit, rate, holding, version } = state;
  return {
    service,
    version,
    countsAt: row.at,
    subject: subjectOf(row),
    at,
    period,
    unit,
    units: sign * unitsOf(state),
    // Adding 0 turns -0 into 0.
    billed: sign * holding.billed + 0,
    rate,
    amount: sign * priceOf(unit, holding.billed, rate) + 0,
  };
};

/** Each final use is a charge. A later change takes it back, and charges the new use on the same day. */
export const chargesOf = (row: HoldingRow, contract: string): Charge[] => {
  const states = [...row.past, row];
  return states.flatMap((state, i) => {
    if (state.contract !== contract || !state.holding.settled || unitsOf(state) === 0) return [];
    const next = states[i + 1];
    return [chargeOf(row, state, state.since, 1), ...(next ? [chargeOf(row, state, next.since, -1)] : [])];
  });
};

const ifSettled = (value: unknown) => ({ $sum: { $cond: ['$holding.settled', value, 0] } });
const units = { $add: ['$holding.drawn', '$holding.billed', '$uncovered'] };
/** `priceOf`, for the server. */
const price = (amount: unknown) => ({
  $floor: {
    $divide: [
      { $multiply: [amount, { $ifNull: ['$rate', 0] }] },
      { $cond: [{ $eq: ['$unit', 'hours'] }, 3_600_000, 1] },
    ],
  },
});

/** Summed by the server, because a contract may have tens of thousands of tickets. */
export const totalsBefore = (
  rows: Collections,
  tenant: string,
  contract: string,
  until: number,
): Promise<UseTotal[]> => {
  const known = {
    $filter: { input: { $concatArrays: ['$past', ['$$ROOT']] }, cond: { $lt: ['$$this.since', until] } },
  };
  return rows.holdings
    .aggregate<UseTotal>([
      { $match: everHeldUnder(tenant, contract) },
      { $replaceWith: { $ifNull: [{ $last: known }, {}] } },
      { $match: { contract } },
      {
        $group: {
          _id: { service: '$service', period: '$period', unit: '$unit', rate: '$rate' },
          reserved: { $sum: '$holding.reserved' },
          drawn: { $sum: '$holding.drawn' },
          billed: { $sum: '$holding.billed' },
          used: ifSettled(units),
          charged: ifSettled('$holding.billed'),
          worth: ifSettled(price(units)),
          amount: ifSettled(price('$holding.billed')),
        },
      },
      { $replaceWith: { $mergeObjects: ['$$ROOT', '$_id'] } },
      { $unset: '_id' },
    ])
    .toArray();
};

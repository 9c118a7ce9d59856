/** Counts an opening position's use against the allowances. It has no rate, so it never becomes a charge. */
import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { freeOf, openHolding } from '@perennial/domain/contracts/entitlement/open-counter';
import { settle } from '@perennial/domain/contracts/entitlement/settle';
import type { UsedBefore } from '@perennial/domain/contracts/opening/rules';
import { instantOn } from '@perennial/domain/time/dates';
import type { Session } from '../../core/transaction.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { effectiveAt } from '../contract/effective.ts';
import { asFarAs } from '../entitlement/as-far-as.ts';
import { type Book, type Cause, counterId, holderOf, openBook } from '../entitlement/book.ts';
import { type HoldingRow, openingPrefix } from '../entitlement/holding-row.ts';
import { leave } from '../entitlement/settle.ts';
import { heldUse, type Use, useAt } from '../entitlement/use-of.ts';
import { billed } from '../recalculation/redeal.ts';
import type { OfContract } from './tickets.ts';

const unpriced = ({ rate: _, currency: __, ...use }: Use): Use => use;

/** Overage that a mistyped opening position caused goes back into the allowance. */
const unbill = (book: Book, row: HoldingRow, use: Use, cause: Cause): void => {
  const { holding, uncovered } = row;
  const counter = book.counterOf(holderOf(row), use);
  const units = Math.min(holding.billed, freeOf(counter) ?? 0);
  if (units === 0) return;
  const counted = {
    counter: billed(counter, holding.settled, -units),
    holding: billed(holding, holding.settled, -units),
    uncovered,
  };
  book.enter(holderOf(row), use, counted, holding.settled ? 'drawn' : 'reserved', cause);
};

/** Replaces the use that was entered before. Returns the audit events of the counters. */
export const countUsed = async (
  { rows, tenant, contract }: OfContract,
  session: Session,
  used: readonly UsedBefore[],
  cause: Cause,
): Promise<Entry[]> => {
  const { id, customer, timeZone } = contract;
  const subject = `${openingPrefix}${id}`;
  const versions = await rows.contracts.find({ tenant, id }, { session }).toArray();
  const useOf = (row: HoldingRow): Use =>
    heldUse(row, versions.find(({ version }) => version === row.version)?.contract);
  const find = (filter: object) =>
    rows.holdings
      .find({ tenant, ...filter }, { session })
      .sort({ at: 1, _id: 1 })
      .toArray();
  // The character after `/` is `0`.
  const old = await find({ _id: { $gt: `${tenant}/${subject}/`, $lt: `${tenant}/${subject}0` } });
  const overage = await find({
    contract: id,
    'holding.counter': { $in: old.map(({ holding }) => holding.counter) },
    'holding.billed': { $gt: 0 },
  });
  const lines = used.flatMap(({ service, unit, amount, on }, i) => {
    const at = instantOn(timeZone, on);
    const then = effectiveAt(versions, at)?.contract;
    const terms = then?.services?.[service].entitlement.unit === unit ? then : contract;
    const clause = terms.services?.[service];
    if (!clause) return [];
    return {
      holder: { tenant, customer, no: `${subject}/${i}`, contract: { id, version: terms.version } },
      use: unpriced(useAt(terms, service, clause, at)),
      units: unit === 'hours' ? amount * hourMs : amount,
    };
  });
  const known = [...old, ...overage];
  const counters = [...known.map(useOf), ...lines.map(({ use }) => use)].map((use) =>
    counterId({ tenant }, use),
  );
  const book = await openBook(rows, session, counters, known);
  // A correction replaces the earlier figure in every period.
  for (const row of old)
    leave(book, {
      held: { ticket: holderOf(row), use: unpriced(useOf(row)), row },
      cause: { ...cause, since: 0 },
    });
  for (const { holder, use, units } of lines) {
    const counter = book.counterOf(holder, use);
    const counted = asFarAs((n) => settle(counter, openHolding(counter, holder.no), n, 'refuse'), units);
    book.enter(holder, use, counted, 'drawn', cause);
  }
  for (const row of overage) unbill(book, row, useOf(row), { ...cause, since: Date.parse(cause.at) });
  await book.write();
  return book.entries();
};

/** Validates a change of an opening position, and applies it. */
import { msg } from '@perennial/messages/message';
import { invalidField } from '../../errors.ts';
import { addDays, earlier, includes, later } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import type { Contract } from '../contract/rules.ts';
import { type RecordDays, recordsBegin } from './records-begin.ts';
import { type Opening, type OpeningMoney, openingLimits, type UsedBefore } from './rules.ts';
import type { OpeningInput } from './schema.ts';

type Context = { contract: Contract; days: RecordDays; today: string };

const checkDay = (day: string, { contract, days, today }: Context): void => {
  const from = recordsBegin(days);
  const latest = earlier(contract.to, addDays(today, openingLimits.daysAhead));
  const to = recordsBegin(days, latest);
  if (day < from) throw invalidField('/recordsFrom', 'tooEarly', msg('opening.dayTooEarly', { date: from }));
  if (day > to)
    throw invalidField(
      '/recordsFrom',
      'tooLate',
      msg('opening.dayTooLate', { date: to, days: openingLimits.daysAhead }),
    );
};

const checkWithin = (path: string, date: string, range: DateRange): void => {
  if (range.to < range.from)
    throw invalidField(path, 'notBegun', msg('opening.notBegun', { date: range.from }));
  if (!includes(range, date))
    throw invalidField(path, 'outOfRange', msg('opening.outOfRange', { date, ...range }));
};

const moneyOf = (old: Opening | undefined, input: OpeningInput, today: string): OpeningMoney => {
  const given = [input.paid, input.balance].filter((sum) => typeof sum === 'number');
  if (given.length > 1) throw invalidField('/balance', 'conflict', msg('opening.paidOrBalance'));
  const kept = given.length === 0 ? old : undefined;
  const { paid = kept?.paid, balance = kept?.balance, moneyOn = old?.moneyOn ?? addDays(today, -1) } = input;
  if (moneyOn > today) throw invalidField('/moneyOn', 'future', msg('opening.moneyInFuture'));
  const { discount = old?.discount, invoiced = old?.invoiced } = input;
  const sums = Object.entries({ paid, balance, discount, invoiced }).filter(
    ([, sum]) => typeof sum === 'number',
  );
  return sums.length > 0 ? { ...Object.fromEntries(sums), moneyOn } : {};
};

/** @throws DomainError `request.invalid` at the field that is refused */
export const nextOpening = (old: Opening | undefined, input: OpeningInput, context: Context): Opening => {
  const { contract, days, today } = context;
  const { recordsFrom = old?.recordsFrom } = input;
  if (recordsFrom && recordsFrom !== old?.recordsFrom) checkDay(recordsFrom, context);
  const begin = recordsBegin(days, recordsFrom ?? undefined);
  // A first ticket can move the day back, which must not invalidate what was entered before.
  const last = [...(old?.used ?? []), ...(old?.delivered ?? [])].map(({ on }) => on).reduce(later, begin);
  const before = { from: contract.from, to: [last, today, contract.to].reduce(earlier) };

  const used = input.used?.map(({ service, amount, on = before.to }, i): UsedBefore => {
    const unit = contract.services?.[service].entitlement.unit;
    if (!unit)
      throw invalidField(
        `/used/${i}/service`,
        'notCounted',
        msg('opening.noAllowances', { contract: contract.id }),
      );
    if (!Number.isInteger(unit === 'hours' ? amount * 4 : amount))
      throw invalidField(`/used/${i}/amount`, 'fraction', msg('opening.fraction'));
    checkWithin(`/used/${i}/on`, on, before);
    return { service, unit, amount, on };
  });
  const seen = new Set<string>();
  const delivered = input.delivered?.map(({ kind, on, site }, i) => {
    checkWithin(`/delivered/${i}/on`, on, before);
    const key = `${kind}/${on}/${site}`;
    if (seen.has(key))
      throw invalidField(`/delivered/${i}/on`, 'duplicate', msg('opening.duplicate', { date: on }));
    seen.add(key);
    return { kind, on, ...(site && { site }) };
  });
  return {
    contract: contract.id,
    customer: contract.customer,
    ...(recordsFrom && { recordsFrom }),
    ...moneyOf(old, input, today),
    used: used ?? old?.used ?? [],
    delivered: delivered ?? old?.delivered ?? [],
    rev: (old?.rev ?? 0) + 1,
  };
};

/** Coverage by customer, for views of all contracts. It searches tickets only where the vendor has entered a day. */
import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Coverage } from '@perennial/domain/contracts/coverage/rules';
import { recordsBegin, recordsCoverage } from '@perennial/domain/contracts/opening/records-begin';
import type { Scope } from '@perennial/domain/scope/rules';
import { earlier, later } from '@perennial/domain/time/dates';
import type { Collections } from '../../core/collections.ts';
import { enteredOn, recordDays } from './days.ts';

type Term = Pick<Contract, 'from' | 'to' | 'timeZone'>;

const projection = {
  tenant: 1,
  customer: 1,
  id: 1,
  version: 1,
  latest: 1,
  actor: 1,
  createdAt: 1,
  contract: { id: 1, customer: 1, from: 1, to: 1, timeZone: 1, sites: 1 },
};

export const customerGaps = async (
  rows: Collections,
  { tenant, customer }: Scope,
  period: Period,
): Promise<Map<string, Coverage>> => {
  const own = { tenant, ...(customer !== undefined && { customer }) };
  const [versions, postponed] = await Promise.all([
    rows.contracts.find({ ...own, $or: [{ version: 1 }, { latest: true }] }, { projection }).toArray(),
    // The character after `/` is `0`.
    rows.openings
      .find({
        ...own,
        _id: { $gt: `${tenant}/`, $lt: `${tenant}0` },
        'record.recordsFrom': { $exists: true },
      })
      .toArray(),
  ]);
  const firstOf = new Map(versions.filter(({ version }) => version === 1).map((row) => [row.id, row]));
  const givenOf = new Map(postponed.map(({ record }) => [record.contract, record.recordsFrom]));
  const terms = new Map<string, Term & { begin: string }>();
  for (const row of versions.filter(({ latest }) => latest)) {
    const { contract } = row;
    const given = givenOf.get(row.id);
    const begin = given
      ? recordsBegin(await recordDays({ rows, tenant, contract }, given), given)
      : enteredOn(firstOf.get(row.id) ?? row, contract);
    const others = terms.get(row.customer) ?? { ...contract, begin };
    terms.set(row.customer, {
      timeZone: contract.timeZone,
      from: earlier(others.from, contract.from),
      to: later(others.to, contract.to),
      begin: earlier(others.begin, begin),
    });
  }
  const gaps = new Map<string, Coverage>();
  for (const [id, term] of terms) {
    const coverage = recordsCoverage(term, term.begin, period);
    if (coverage) gaps.set(id, coverage);
  }
  return gaps;
};

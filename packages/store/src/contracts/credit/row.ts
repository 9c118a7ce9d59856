import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { periodAt } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { BreachFact, Credit } from '@perennial/domain/contracts/credit/rules';
import { periodOf } from '@perennial/domain/contracts/entitlement/period';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { tenantKey } from '../../core/tenant-key.ts';
import type { CreditRecord } from './port.ts';
import type { BreachRow, CreditRow } from './stored.ts';

export const creditIdOf = ({ ticket, seq }: Pick<BreachRow, 'ticket' | 'seq'>, clause: string): string =>
  `${ticket}.${seq}.${clause}`;

export const breachRow =
  ({ tenant, customer, no }: TicketRecord, contract: Contract) =>
  (fact: BreachFact, seq: number): BreachRow => ({
    _id: fact.id,
    tenant,
    customer,
    contract: contract.id,
    version: contract.version,
    ticket: no,
    seq,
    year: periodAt(contract, 'year', fact.dueAt).name,
    fact,
  });

/** Instants of fifteen digits reach beyond the year 30000. */
const positionOf = (dueAt: number, id: string): string => `${String(dueAt).padStart(15, '0')}/${id}`;

/** The row of a credit as it is now; what was there before keeps its requests. */
export const creditRow = (
  breach: BreachRow,
  contract: Contract,
  credit: Credit,
  old: CreditRow | undefined,
): CreditRow => {
  const { tenant, customer, ticket, year } = breach;
  const { timeZone } = contract;
  const id = creditIdOf(breach, credit.clause);
  return {
    _id: tenantKey(tenant, id),
    tenant,
    customer,
    contract: contract.id,
    version: contract.version,
    ticket,
    event: breach._id,
    year,
    quarter: periodOf('quarter', credit.dueAt, timeZone),
    month: periodOf('month', credit.dueAt, timeZone),
    state: credit.state,
    position: positionOf(credit.dueAt, id),
    currency: currencyOf(contract),
    timeZone,
    rev: (old?.rev ?? 0) + 1,
    requests: old?.requests ?? [],
    credit,
  };
};

export const idOf = ({ _id, tenant }: Pick<CreditRow, '_id' | 'tenant'>): string =>
  _id.slice(tenant.length + 1);

export const recordOf = (row: CreditRow): CreditRecord => {
  const { customer, contract, version, ticket, event, month, currency, timeZone, credit } = row;
  return {
    id: idOf(row),
    customer,
    contract,
    version,
    ticket,
    event,
    month,
    currency,
    timeZone,
    credit,
  };
};

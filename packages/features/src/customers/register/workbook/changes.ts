/** What an import writes. All of it is stored, or none. */
import type { OpeningMoney } from '@perennial/domain/contracts/opening/rules';
import type { Customer, Person, Site } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Amendment } from '@perennial/store/platform/run/port';
import type { CustomerOrigin, DatedPayment } from '../records.ts';

export type RowChange<Row> = { row: Row; old: Row | undefined };

export type CustomerChanges = {
  customers: RowChange<Customer>[];
  sites: RowChange<Site>[];
  people: RowChange<Person>[];
  /** New ones. */
  contracts: Amendment['contracts'];
  amendments: Omit<Amendment, 'reason'>[];
  openings: { contract: string; sum: OpeningMoney }[];
  payments: (DatedPayment & { contract: string; customer: string; reference: string })[];
  reversals: { no: string; reversedOn: string }[];
  /** With the `rev` that was read, unless it is new. */
  origins: (CustomerOrigin & { rev?: number })[];
};

export const noChanges = (): CustomerChanges => ({
  customers: [],
  sites: [],
  people: [],
  contracts: [],
  amendments: [],
  openings: [],
  payments: [],
  reversals: [],
  origins: [],
});

/** @throws DomainError `register.conflict` if a row, contract or origin has changed since it was read. */
export type WriteCustomers = (
  scope: Scope,
  changes: CustomerChanges,
  reason: string | undefined,
) => Promise<void>;

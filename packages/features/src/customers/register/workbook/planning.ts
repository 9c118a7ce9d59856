/** The state of an import while it works out its changes. Nothing is written meanwhile. */

import { freeId } from '@perennial/domain/customers/register/free-id';
import type { Customer, Person } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';
import type { FieldChange } from '@perennial/store/customers/register/port';
import { calendarVersions } from '../../../contracts/sla/actions/pinning.ts';
import { rowsIn } from '../../../platform/record/register-rows.ts';
import type { Store } from '../../../store.ts';
import { findPlan, listPlans } from '../../service-plan/actions/plans.ts';
import { noChanges } from './changes.ts';
import { mergeOutcome } from './compare.ts';
import type { CustomerRows } from './group.ts';
import type { ContactEntry } from './read-contacts.ts';
import type { ContractEntry } from './read-contracts.ts';
import type { Reading } from './read-term.ts';
import type { SimilarNames } from './similar-names.ts';

export type CustomerEntry = CustomerRows & { contacts: ContactEntry[]; contracts: ContractEntry[] };

const idMaker = (existing: readonly { id: string }[], fallback: string) => {
  const taken = [...existing];
  return (text: string): string => {
    const id = freeId(text, fallback, taken);
    taken.push({ id });
    return id;
  };
};

export const loadCustomers = async (store: Store, scope: Scope) => ({
  customers: await rowsIn(store, scope, 'customers'),
  origins: new Map((await store.customerOrigins.list(scope)).items.map((origin) => [origin.id, origin])),
});

type Request = Reading &
  SimilarNames &
  Awaited<ReturnType<typeof loadCustomers>> & { timeZone: string; now: number; reason: string | undefined };

export const startPlanning = async (
  store: Store,
  scope: Scope,
  entries: CustomerEntry[],
  request: Request,
) => {
  const { customers, origins, plan } = request;
  const [sites, people, contracts] = await Promise.all([
    rowsIn(store, scope, 'sites'),
    rowsIn(store, scope, 'people'),
    store.contracts.list(scope),
  ]);
  const owners: { owner: Person; customer: Customer; cell: string }[] = [];
  const shown: FieldChange[] = [];
  const concessions: ConcessionDraft[] = [];
  return {
    ...request,
    store,
    scope,
    sites: Map.groupBy(sites, ({ customer }) => customer),
    people: Map.groupBy(people, ({ customer }) => customer),
    contracts: Map.groupBy(contracts, ({ customer }) => customer),
    plans: await listPlans(store, scope),
    standard: await findPlan(store, scope, 'standard'),
    chosenPlan: plan === undefined ? undefined : await findPlan(store, scope, plan),
    versionOf: await calendarVersions(store, scope),
    newId: {
      customer: idMaker([...customers, ...entries.flatMap(({ id }) => (id ? { id } : []))], 'customer'),
      site: idMaker(sites, 'site'),
      // An erased person's id is never used again.
      person: idMaker([...people, ...[...origins.values()].flatMap(({ owners = [] }) => owners)], 'person'),
      contract: idMaker(contracts, 'contract'),
    },
    changes: noChanges(),
    /** The changes to existing records, for the preview. */
    shown,
    concessions,
    /** Of the file's customers, after the import. */
    owners,
  };
};

export type Planning = Awaited<ReturnType<typeof startPlanning>>;

/** Returns the fields to take from the file, and the next base. A conflict keeps its base, so it is reported until it is resolved. */
export const mergeFields = <T extends object>(
  { note }: Planning,
  { base, file, current }: Record<'base' | 'file' | 'current', Partial<T>>,
  cellOf: (field: keyof T) => string,
) => {
  const taken: Partial<T> = {};
  const next = { ...base };
  for (const field in file) {
    const outcome = mergeOutcome(base[field], file[field], current[field]);
    if (outcome === 'take') taken[field] = file[field];
    if (outcome === 'conflict') note(cellOf(field), msg('workbook.editedSince'), 'kept');
    else next[field] = file[field] ?? base[field];
  }
  return { taken, base: next };
};

/** Whether a row that matches nothing corrects `old`. Only the user can say. */
export const isCorrection = (
  { similar, fail }: Planning,
  cell: string,
  name: string,
  old: string,
): boolean => {
  if (!similar) fail(cell, msg('workbook.similar', { name, old }), 'similar');
  return similar !== 'add';
};

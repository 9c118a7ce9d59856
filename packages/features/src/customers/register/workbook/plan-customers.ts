/** Finds the stored customer of each one in a workbook, and plans all that belongs to it. */

import { setImmediate } from 'node:timers/promises';
import { type Customer, customerRow } from '@perennial/domain/customers/register/schema';
import { faultsOf } from '@perennial/domain/input/faults';
import { msg } from '@perennial/messages/message';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import { choiceOf } from '../api/cell-value.ts';
import type { ImportedCustomer } from '../api/responses.ts';
import type { CustomerOrigin } from '../records.ts';
import { bothAre, isSame, pairUp } from './compare.ts';
import { planContracts } from './plan-contracts.ts';
import { hashed, isOfSites, planContacts, planOwners, planSiteContacts } from './plan-people.ts';
import { planSites } from './plan-sites.ts';
import { type CustomerEntry, isCorrection, mergeFields, type Planning } from './planning.ts';
import { isShortName } from './similar-names.ts';

/** One mistyped character, or a short form. */
const isNearly = (a: string, b: string): boolean =>
  a.includes(b) ||
  b.includes(a) ||
  (a.length === b.length && a.split('').filter((one, i) => one !== b[i]).length === 1);

/** Any two of a near name, a contact, a term with its fee, and a contract number. */
const resembles = (
  { key, contacts, contracts }: CustomerEntry,
  name: string,
  origin: CustomerOrigin,
): boolean => {
  const signs = [
    isNearly(key, name),
    contracts.some(({ to, annualFee }) =>
      origin.contracts.some(({ terms }) => terms?.to === to && terms.annualFee?.amount === annualFee?.amount),
    ),
    contracts.some(({ number }) => origin.contracts.some((one) => bothAre(one.number, number))),
  ].filter(Boolean).length;
  const known = [origin, ...(origin.siteContacts ?? []), { contacts: origin.owners }].flatMap(
    (one) => one.contacts ?? [],
  );
  const sharesContact = () =>
    contacts
      .map(({ contact }) => hashed(contact))
      .some((a) => known.some((b) => a.name === b.name && a.email === b.email));
  // Numbered branches have near names and equal contracts, but people of their own.
  return signs > 0 && (known.length > 0 && contacts.length > 0 ? sharesContact() : signs > 1);
};

const matchCustomers = (planning: Planning, entries: CustomerEntry[]) => {
  const known = planning.customers.map((row) => {
    const origin = planning.origins.get(row.id);
    return { row, origin, key: nameKey(row.name), formerKey: nameKey(origin?.fields?.name ?? row.name) };
  });
  const byName = Map.groupBy(known, ({ key }) => key);
  for (const { key, id, cell, name } of entries) {
    const ids = byName.get(key)?.map(({ row }) => row.id) ?? [];
    if (ids.length > 1 && !ids.includes(id ?? ''))
      planning.fail(
        cell,
        msg('register.ambiguous', { text: name, register: 'customers', ids: ids.join(', ') }),
        'ambiguous',
      );
  }
  const corrects = ({ cell, name }: CustomerEntry, old: Customer) =>
    isCorrection(planning, cell, name, old.name);
  return pairUp(entries, known, [
    (a, b) => a.key === b.key && a.id === b.row.id,
    (a, b) => a.key === b.key,
    (a, b) => a.key === b.formerKey,
    (a, b) => a.id === b.row.id && (isNearly(a.key, b.key) || corrects(a, b.row)),
    (a, b) => b.origin?.fields !== undefined && resembles(a, b.key, b.origin) && corrects(a, b.row),
  ]);
};

const choiceIn = (
  { note }: Planning,
  { rows }: CustomerEntry,
  field: 'tier' | 'locale',
): string | undefined => {
  const row = rows.find(({ values }) => values[field]);
  const text = row?.values[field];
  if (!row || !text) return undefined;
  const choices: string[] = customerRow.shape[field].unwrap().options;
  return (
    choices.find((one) => one === choiceOf(text, choices)) ??
    note(row.cell(field), msg('workbook.valueIgnored', { text }))
  );
};

/** Also remembers the customer's other names, and asks about a new name that resembles another. */
const nameFor = (
  { note, doubts, aliases }: Planning,
  { key, name, cell }: CustomerEntry,
  old: Customer | undefined,
  origin: CustomerOrigin,
): string => {
  const isShort =
    old !== undefined && key !== nameKey(origin.fields?.name ?? '') && isShortName(name, old.name);
  const others = [...(origin.aliases ?? []), ...(aliases.get(key) ?? []), ...(isShort ? [key] : [])];
  if (others.length > 0) origin.aliases = [...new Set(others)];
  if (old) return isShort || nameKey(old.name) === key ? old.name : name;
  const [other, second] = doubts.get(key) ?? [];
  if (other && second) note(cell, msg('workbook.severalSimilar', { name, other, second }));
  else if (other) note(cell, msg('workbook.sameCustomer', { name, other }), 'sameCustomer');
  return name;
};

const countOf = ({ changes }: Planning): number =>
  Object.values(changes).reduce((sum, { length }) => sum + length, 0);

const planCustomer = async (
  planning: Planning,
  entry: CustomerEntry,
  old: Customer | undefined,
): Promise<ImportedCustomer | undefined> => {
  const { changes } = planning;
  const before = countOf(planning);
  const ownId = planning.customers.some(({ id }) => id === entry.id) ? undefined : entry.id;
  const id = old?.id ?? ownId ?? planning.newId.customer(/\p{sc=Han}/u.test(entry.name) ? '' : entry.name);
  const stored = planning.origins.get(id);
  // Each step below updates this copy.
  const origin: CustomerOrigin = structuredClone(stored ?? { id, contracts: [] });
  const file = {
    name: nameFor(planning, entry, old, origin),
    tier: choiceIn(planning, entry, 'tier'),
    locale: choiceIn(planning, entry, 'locale'),
  };
  const current = { name: old?.name, tier: old?.tier, locale: old?.locale };
  const { taken, base } = mergeFields<typeof file>(
    planning,
    { base: { ...current, ...origin.fields }, file, current },
    () => entry.cell,
  );
  const listed = entry.contacts.filter(({ isListed }) => isListed);
  const ofSites = listed.filter((one) =>
    isOfSites(one, entry, old?.contacts ?? [], planning.sites.get(id) ?? []),
  );
  const ofCustomer = listed.filter((one) => !ofSites.includes(one));
  const contacts = planContacts(planning, ofCustomer, old?.contacts ?? [], origin);
  const parsed = customerRow.safeParse(
    { ...(old ?? { id, notificationsHeld: true }), ...taken, contacts },
    { reportInput: true },
  );
  if (!parsed.success) {
    for (const { path, code, ...cause } of faultsOf(parsed.error))
      planning.fail(entry.cell, msg('workbook.at', { cells: path, cause }), code);
    return undefined;
  }
  const row = parsed.data;
  origin.fields = { name: base.name, tier: base.tier ?? row.tier, locale: base.locale ?? row.locale };
  if (!isSame(old, row)) changes.customers.push({ row, old });
  const sites = planSites(planning, entry, row, old?.name ?? row.name, origin);
  planSiteContacts(planning, ofSites, sites, origin);
  const owners = planOwners(planning, entry, row, origin);
  const contracts = await planContracts(planning, entry, row, sites, origin);
  const isChanged = countOf(planning) > before;
  if (!isSame(stored, origin)) changes.origins.push(origin);
  const namesOf = (all: Iterable<{ name: string }>): string[] => Array.from(all, ({ name }) => name);
  return {
    id,
    name: row.name,
    outcome: !old ? 'created' : isChanged ? 'updated' : 'unchanged',
    held: row.notificationsHeld === true,
    sites: namesOf(sites.values()),
    contacts: namesOf([...contacts, ...ofSites.map(({ contact }) => contact)]),
    owners: namesOf(owners),
    contracts,
  };
};

export const planCustomers = async (
  planning: Planning,
  entries: CustomerEntry[],
): Promise<ImportedCustomer[]> => {
  const pairs = matchCustomers(planning, entries);
  const customers: ImportedCustomer[] = [];
  for (const entry of entries) {
    const customer = await planCustomer(planning, entry, pairs.get(entry)?.row);
    if (customer) customers.push(customer);
    // Checking a thousand contracts must not hold up other requests.
    await setImmediate();
  }
  return customers;
};

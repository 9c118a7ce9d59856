/** What a change to a problem is checked against. */
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { incidentOf } from '../rules/steps.ts';
import type { Incident } from '../rules.ts';

export const findIncidents = (store: Store, scope: Scope, numbers: readonly string[]): Promise<Incident[]> =>
  Promise.all(
    numbers.map(async (no, i) => {
      const { record } = (await store.tickets.get(scope, no)) ?? {};
      if (!record || record.refiledAs)
        throw invalidField(`/tickets/${i}`, 'unknown', msg('ticket.notFound', { no }));
      if (record.type !== 'incident' && record.type !== 'alert')
        throw invalidField(`/tickets/${i}`, 'type', msg('problemRecord.notAnIncident', { no }));
      return incidentOf(record);
    }),
  );

export const requireStaff = async (store: Store, scope: Scope, person: string | undefined): Promise<void> => {
  if (person === undefined) return;
  const found = await store.registers.get(scope, 'people', person);
  if (!found || found.customer !== undefined || found.deactivatedAt !== undefined)
    throw invalidField('/owner', 'unknown', msg('obligation.notStaff', { person }));
};

/** A short Latin name counts only as a whole word: `ace` is not in `interface`. */
const mentions = (text: string, name: string): boolean =>
  new RegExp(`(?<![a-z0-9])${escapeRegExp(name)}(?![a-z0-9])`, 'i').test(text) ||
  (/[^\x20-\x7e]/.test(name) && text.includes(name));

/** Refuses a text for `readers` that names another customer, or one of its sites or contacts. */
export const requireNoOtherCustomer = async (
  store: Store,
  scope: Scope,
  { path, text, readers }: { path: string; text: string | undefined; readers: readonly string[] },
): Promise<void> => {
  if (text === undefined) return;
  const [customers, sites] = await Promise.all([
    everyItem((page) => store.registers.list(scope, 'customers', page)),
    everyItem((page) => store.registers.list(scope, 'sites', page)),
  ]);
  const names = [
    ...customers.flatMap(({ id, name, contacts }) =>
      [id, name, ...contacts.map((one) => one.name)].map((one) => [id, one]),
    ),
    ...sites.flatMap(({ id, name, customer }) => [id, name].map((one) => [customer, one])),
  ];
  // Two customers may both have a "Main plant".
  const isKnownToAll = (name: string): boolean =>
    readers.every((reader) => names.some(([customer, own]) => customer === reader && own === name));
  const [, name] =
    names.find(([, one = '']) => one.length > 1 && mentions(text, one) && !isKnownToAll(one)) ?? [];
  if (name) throw invalidField(path, 'otherCustomer', msg('problemRecord.namesCustomer', { name }));
};

import { knownSite } from '@perennial/domain/desk/ticket/context/rules';
import { notFound } from '@perennial/domain/errors';
import { vendorOf } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import type { Entry } from '@perennial/feature-kit/record/entry';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Reading } from '../../../hooks.ts';
import { contractTitle, findRecords, newestFirst } from '../../../platform/lookup/queries/find.ts';
import { platformEntry } from '../../../platform/lookup/queries/platform-entry.ts';
import { sitesOf } from '../../../prevention/monitor/queries/availability.ts';

const timelineLength = 20;

/** The newest tickets and records, by when they were opened. */
const timelineOf = async (reading: Reading, customer: string, site: string | undefined): Promise<Entry[]> => {
  const { store, scope, locale } = reading;
  const query = { customer, site, limit: timelineLength };
  const [tickets, records] = await Promise.all([
    store.tickets.list(scope, query),
    findRecords(reading, query),
  ]);
  return [
    ...tickets.items.map((one) => platformEntry('ticket', { ...one, site: knownSite(one) }, locale)),
    ...records,
  ]
    .sort(newestFirst)
    .slice(0, timelineLength);
};

export const overviewOf = async (reading: Reading, customer: string, site: string | undefined) => {
  const { store, scope, locale, now } = reading;
  const [row, sites, people, contracts, years, timeline, holders] = await Promise.all([
    store.registers.get(scope, 'customers', customer),
    sitesOf(store, scope, customer),
    everyItem((page) => store.registers.list(scope, 'people', { ...page, where: { customer } })),
    store.contracts.list({ ...vendorOf(scope), customer }),
    store.yearReads.portfolio(scope, { state: 'open', customer }),
    timelineOf(reading, customer, site),
    store.identity.grants.holders(scope.tenant, now, customer),
  ]);
  if (!row) throw notFound(msg('record.notFound', { id: customer }));
  const users = people
    .filter(({ deactivatedAt }) => !deactivatedAt)
    .map(({ id, name, contacts }) => ({
      name,
      roles: holders.filter(({ person }) => person === id).map(({ role }) => role),
      ...contacts,
    }));
  const others = row.contacts.filter(({ email }) => !email || !users.some((user) => user.email === email));
  return {
    id: customer,
    name: row.name,
    sites,
    contacts: [...users, ...others],
    contracts: contracts
      .sort((a, b) => b.from.localeCompare(a.from))
      .map((contract) => {
        const { id, from, to, timeZone } = contract;
        const today = dateAt(timeZone, now);
        const own = years
          .filter((year) => year.contract === id)
          .map((year) => ({ ...year, ...year.summary }));
        return {
          id,
          from,
          to,
          title: contractTitle(contract, locale),
          isInForce: from <= today && today <= to,
          years: own.sort((a, b) => a.from.localeCompare(b.from)),
        };
      }),
    timeline,
  };
};

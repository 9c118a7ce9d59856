/** Names of customers, sites, modules, people, groups, contracts and products, for ids that records carry. */

import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { localName } from '@perennial/messages/format/name';
import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { useLocale, useT } from '../i18n/hooks.ts';
import { type Answers, queries } from './reporting.ts';

export type Directory = Answers['tickets']['directory'];
export type Kind = Exclude<keyof Directory, 'names' | 'colleagues'>;

type Entry = {
  id: string;
  name: string;
  nameZh?: string;
  customer?: string;
  deactivatedAt?: string;
  cannotWork?: boolean;
};

const none: Directory = {
  customers: [],
  sites: [],
  modules: [],
  people: [],
  groups: [],
  contracts: [],
  products: [],
  names: [],
  colleagues: [],
};

export const directoryQuery = { ...queries.tickets.directory.queryOptions(), staleTime: 5 * 60_000 };

export const useDirectory = (): Directory => {
  const { data } = useQuery(directoryQuery);
  return data ?? none;
};

/** Where several customers have a "Plant 1", sites are named with their customer. */
const entriesOf = (directory: Directory, kind: Kind): readonly Entry[] => {
  const entries: readonly Entry[] = directory[kind];
  if (kind !== 'sites' || new Set(entries.map(({ name }) => name)).size === entries.length) return entries;
  const customers = new Map<string | undefined, string>(
    directory.customers.map(({ id, name }) => [id, name]),
  );
  return entries.map((site) => {
    const customer = customers.get(site.customer) ?? '';
    return site.name.includes(customer) ? site : { ...site, name: `${customer} ${site.name}` };
  });
};

/** The entries of one kind with localized names. People are limited to the vendor's active staff. */
export const useEntries = (
  kind: Kind,
  assignable = false,
  ofCustomer?: string,
): { id: string; name: string }[] => {
  const directory = useDirectory();
  const locale = useLocale();
  return useMemo(
    () =>
      entriesOf(directory, kind)
        .filter(
          ({ customer, deactivatedAt }) => kind !== 'people' || (customer ?? deactivatedAt) === undefined,
        )
        .filter(({ cannotWork }) => !(assignable && cannotWork))
        .filter(({ customer }) => ofCustomer === undefined || customer === ofCustomer)
        .map((entry) => ({ id: entry.id, name: localName(entry, locale) })),
    [directory, kind, locale, assignable, ofCustomer],
  );
};

/** An unknown id is returned unchanged. */
export const useNameOf = (): ((kind: Kind, id: string | undefined) => string | undefined) => {
  const directory = useDirectory();
  const locale = useLocale();
  const unknown = useT()('common.unknownPlace');
  return useMemo(() => {
    const named = (entries: readonly Entry[]) =>
      new Map(entries.map((one) => [one.id, localName(one, locale)]));
    const names = {
      customers: named(directory.customers),
      sites: named(entriesOf(directory, 'sites')).set(unknownPlace, unknown),
      modules: named(directory.modules).set(unknownPlace, unknown),
      people: named([...directory.people, ...directory.names]),
      contracts: named(directory.contracts),
      products: named(directory.products),
      groups: named(directory.groups),
    } satisfies Record<Kind, Map<string, string>>;
    return (kind, id) => (id === undefined ? undefined : (names[kind].get(id) ?? id));
  }, [directory, locale, unknown]);
};

/** Replaces the ids of sites in a stored finding with their names. An id that could be an ordinary word is left. */
export const withSiteNames = (text: string, { sites }: Directory = none): string =>
  text.replaceAll(
    /(?<![\w./:-])[a-z0-9]+(?:-[a-z0-9]+)+(?![\w/-])/g,
    (id) => sites.find((site) => site.id === id)?.name ?? id,
  );

export const useSiteNames = (): ((text: string) => string) => {
  const directory = useDirectory();
  return (text) => withSiteNames(text, directory);
};

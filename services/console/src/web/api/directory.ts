/** Names of customers, sites, modules, people, groups, contracts and products, for ids that records carry. */

import type { Locale } from '@perennial/messages/translate';
import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { useLocale } from '../i18n/hooks.ts';
import { type Answers, queries } from './reporting.ts';

export type Directory = Answers['tickets']['directory'];
export type Kind = Exclude<keyof Directory, 'names'>;

type Entry = { id: string; name: string; nameZh?: string; customer?: string; deactivatedAt?: string };
const nameIn = ({ name, nameZh = name }: Entry, locale: Locale): string =>
  locale === 'zh-CN' ? nameZh : name;

const none: Directory = {
  customers: [],
  sites: [],
  modules: [],
  people: [],
  groups: [],
  contracts: [],
  products: [],
  names: [],
};

export const directoryQuery = { ...queries.tickets.directory.queryOptions(), staleTime: 5 * 60_000 };

export const useDirectory = (): Directory => {
  const { data } = useQuery(directoryQuery);
  return data ?? none;
};

/** The entries of one kind with localized names. People are limited to the vendor's active staff. */
export const useEntries = (kind: Kind): { id: string; name: string }[] => {
  const entries: readonly Entry[] = useDirectory()[kind];
  const locale = useLocale();
  return useMemo(
    () =>
      entries
        .filter(
          ({ customer, deactivatedAt }) => kind !== 'people' || (customer ?? deactivatedAt) === undefined,
        )
        .map((entry) => ({ id: entry.id, name: nameIn(entry, locale) })),
    [entries, kind, locale],
  );
};

/** An unknown id is returned unchanged. */
export const useNameOf = (): ((kind: Kind, id: string | undefined) => string | undefined) => {
  const directory = useDirectory();
  const locale = useLocale();
  return useMemo(() => {
    const named = (entries: readonly Entry[]) => new Map(entries.map((one) => [one.id, nameIn(one, locale)]));
    const names = {
      customers: named(directory.customers),
      sites: named(directory.sites),
      modules: named(directory.modules),
      people: named([...directory.people, ...directory.names]),
      contracts: named(directory.contracts),
      products: named(directory.products),
      groups: named(directory.groups),
    } satisfies Record<Kind, Map<string, string>>;
    return (kind, id) => (id === undefined ? undefined : (names[kind].get(id) ?? id));
  }, [directory, locale]);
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

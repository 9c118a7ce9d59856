/** Links that start work: `start` opens the dialog of that name, and the other parameters prefill the page's forms. */
import { useRouter, useSearch } from '@tanstack/react-router';
import { createContext, use } from 'react';
import { textIn } from '../search.ts';
import type { Field, Values } from './fields.ts';

export type StartSearch = { start?: string; forCustomer?: string; forSite?: string; forContract?: string };

export const startSearch = ({
  start,
  forCustomer,
  forSite,
  forContract,
}: Record<string, unknown>): StartSearch => textIn({ start, forCustomer, forSite, forContract });

export const useStart = (): StartSearch => useSearch({ from: '__root__' });

/** Removes the parameters, so that the dialog stays closed and later forms start empty. */
export const useEndStart = (): (() => void) => {
  const { history } = useRouter();
  return () => {
    const search = new URLSearchParams(history.location.search);
    // Submitting may have opened the new record's page.
    if (!search.has('start')) return;
    for (const name of ['start', 'forCustomer', 'forSite', 'forContract']) search.delete(name);
    history.replace(`${history.location.pathname}?${search}`);
  };
};

/** The record whose page a form is on. */
export const PrefillContext = createContext<{ customer?: string }>({});

export const usePrefill = (fields: readonly Field[]): Values => {
  const page = use(PrefillContext);
  const { forCustomer: customer = page.customer, forSite, forContract: contract } = useStart();
  const given = Object.entries(textIn({ customer, site: forSite, sites: forSite, contract }));
  return Object.fromEntries(
    given.filter(([name]) => fields.some((field) => field.name === name && field.kind !== 'rows')),
  );
};

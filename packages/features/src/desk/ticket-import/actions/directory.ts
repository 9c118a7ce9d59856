/** Finds the customers, sites, modules and people that imported tickets name. */

import type { Module, Person, Site } from '@perennial/domain/customers/register/schema';
import type { ExchangeTicket, ImportDefaults } from '@perennial/domain/desk/ticket-import/schema';
import { type FieldFault, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

/** `unknownModule` is the name in the file, if `module` only replaces it. */
export type Place = {
  site: Site;
  module: Module;
  unknownModule?: string;
  isModuleAssumed?: boolean;
  isSiteUnknown?: boolean;
};
export type Warn = (path: string, message: Message) => void;

export const nameKey = (name: string): string => name.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '');

/** Returns the rows of that name. An ID wins over a name. */
const finder = <Row extends { id: string }>(rows: Row[], namesOf: (row: Row) => (string | undefined)[]) => {
  const byId = Map.groupBy(rows, ({ id }) => nameKey(id));
  const byName = new Map<string, Row[]>();
  for (const row of rows)
    for (const key of new Set(namesOf(row).flatMap((name) => (name === undefined ? [] : [nameKey(name)]))))
      byName.set(key, [...(byName.get(key) ?? []), row]);
  return (name: string): Row[] => byId.get(nameKey(name)) ?? byName.get(nameKey(name)) ?? [];
};

/** 库存, 库存管理 and 库存模块 have the same stem. */
const stemOf = (name: string): string =>
  nameKey(name).replace(/(?<=.)(管理|模块|系统|management|module){1,3}$/, '');

/** The one module with the same stem, or else the one whose name starts with it. */
const byShortName = (modules: Module[], text: string): Module[] => {
  const stem = stemOf(text);
  const where = (test: (other: string) => boolean): Module[] =>
    modules.filter(({ name, nameZh = name }) => [name, nameZh].map(stemOf).some(test));
  const same = where((other) => other === stem);
  // Two letters, such as PR, are more often initials than the start of a word.
  const isTooShort = stem.length < (/\p{sc=Han}/u.test(stem) ? 2 : 3);
  const found = same.length > 0 || isTooShort ? same : where((other) => other.startsWith(stem));
  return found.length === 1 ? found : [];
};

const only = <Row extends { id: string }>(
  path: string,
  name: string,
  found: Row[],
  unknown: Message,
): Row => {
  const [first, second] = found;
  if (!first) throw invalidField(path, 'unknown', unknown);
  if (second)
    throw invalidField(
      path,
      'ambiguous',
      msg('ticketImport.ambiguousName', { name, ids: found.map(({ id }) => id) }),
    );
  return first;
};

export const warnings = (): { list: FieldFault[]; warn: Warn } => {
  const list: FieldFault[] = [];
  return { list, warn: (path, message) => void list.push({ path, code: 'warning', ...message }) };
};

/** @throws DomainError `request.invalid` if a default is not in the master data. */
export const loadDirectory = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  defaults: ImportDefaults,
) => {
  const [customers, sites, modules, people, staff] = await Promise.all([
    everyItem((page) => registers.list(scope, 'customers', page)),
    everyItem((page) => registers.list(scope, 'sites', page)),
    everyItem((page) => registers.list(scope, 'modules', page)),
    everyItem((page) => registers.list(scope, 'people', page)),
    registers.ticketStaff(scope),
  ]);
  const customersNamed = finder(customers, ({ name }) => [name]);
  const sitesNamed = finder(sites, ({ name }) => [name]);
  const byFullName = finder(modules, ({ name, nameZh }) => [name, nameZh]);
  const modulesNamed = (name: string): Module[] =>
    byFullName(name).length > 0 ? byFullName(name) : byShortName(modules, name);
  const peopleNamed = finder(people, ({ name, contacts }) => [name, contacts.email]);
  const sitesOf = Map.groupBy(sites, ({ customer }) => customer);

  const customerOf = new Map(customers.map((one) => [one.id, one]));
  const customerName = (id: string): string => customerOf.get(id)?.name ?? id;
  const customerNamed = (name: string, path = '/customer'): string =>
    only(path, name, customersNamed(name), msg('ticketImport.unknownCustomer', { name })).id;
  const siteNamed = (name: string, customer: string | undefined, path = '/site'): Site => {
    const found = sitesNamed(name);
    const own = found.filter((site) => customer === undefined || site.customer === customer);
    const foreign = found.length > 0 && customer !== undefined;
    return only(
      path,
      name,
      own,
      foreign
        ? msg('ticketImport.foreignSite', { name, customer: customerName(customer) })
        : msg('ticketImport.unknownSite', { name }),
    );
  };
  const moduleNamed = (name: string, path = '/module'): Module =>
    only(path, name, modulesNamed(name), msg('ticketImport.unknownModule', { name }));

  const defaultCustomer =
    defaults.customer === undefined ? undefined : customerNamed(defaults.customer, '/defaults/customer');
  const defaultSite =
    defaults.site === undefined ? undefined : siteNamed(defaults.site, defaultCustomer, '/defaults/site');
  const defaultModule =
    defaults.module === undefined ? undefined : moduleNamed(defaults.module, '/defaults/module');

  /** A default never replaces an unknown customer or site: the wrong customer could then read the ticket. */
  const siteOf = (ticket: ExchangeTicket, warn: Warn): Pick<Place, 'site' | 'isSiteUnknown'> => {
    const named = ticket.customer === undefined ? undefined : customerNamed(ticket.customer);
    const customer = named ?? defaultCustomer;
    if (ticket.site !== undefined) return { site: siteNamed(ticket.site, customer) };
    if (defaultSite && (named === undefined || named === defaultSite.customer)) return { site: defaultSite };
    if (customer === undefined) throw invalidField('/site', 'required', msg('ticketImport.noSite'));
    const own = sitesOf.get(customer) ?? [];
    const site = own.find(({ staging }) => !staging) ?? own[0];
    const words = { customer: customerName(customer) };
    if (!site) throw invalidField('/site', 'required', msg('ticketImport.customerWithoutSite', words));
    if (own.length > 1) warn('/site', msg('ticketImport.siteUnknown', words));
    return { site, isSiteUnknown: own.length > 1 };
  };
  const moduleOf = (ticket: ExchangeTicket, site: Site, warn: Warn): Omit<Place, 'site'> => {
    const name = ticket.module ?? ticket.moduleHint;
    const mustExist = ticket.module !== undefined && !defaultModule;
    if (name !== undefined && (mustExist || modulesNamed(name).length > 0))
      return { module: moduleNamed(name) };
    const candidates = site.modules.length > 0 ? site.modules.flatMap(modulesNamed) : modules;
    const module = defaultModule ?? candidates[0];
    if (!module) throw invalidField('/module', 'required', msg('site.noModules'));
    if (name !== undefined) warn('/module', msg('ticketImport.moduleReplaced', { name, module: module.id }));
    else if (!defaultModule && candidates.length > 1)
      warn('/module', msg('ticketImport.moduleAssumed', { module: module.id }));
    return { module, unknownModule: name, isModuleAssumed: !defaultModule && candidates.length > 1 };
  };

  return {
    isContact: (name: string, customer: string): boolean =>
      [
        ...(customerOf.get(customer)?.contacts ?? []),
        ...peopleNamed(name).filter((one) => one.customer === customer),
      ].some((one) => nameKey(one.name) === nameKey(name)),
    canWork: (id: string): boolean => staff.get(id)?.canWork === true,
    /** @throws DomainError `request.invalid` */
    placeOf: (ticket: ExchangeTicket, warn: Warn): Place => {
      const place = siteOf(ticket, warn);
      return { ...place, ...moduleOf(ticket, place.site, warn) };
    },
    /** The one person of that name among the staff and, if given, one customer's people. */
    person: (name: string, customer?: string): Person | undefined => {
      const found = peopleNamed(name).filter(
        (one) => one.customer === undefined || one.customer === customer,
      );
      return found.length === 1 ? found[0] : undefined;
    },
  };
};

export type Directory = Awaited<ReturnType<typeof loadDirectory>>;

/** Applies the product's and the site's declarations to a survey. */
import { dayMs } from '../../contracts/calendar/dates.ts';
import type { Coverage } from '../site-data/coverage.ts';
import type { Cover, Exclusions } from '../site-data/rules.ts';
import { matches } from '../upgrade/data/names.ts';
import { claimsOf, databaseState, forDatabase, type Neighbour } from './databases.ts';
import { itemStates, type ListedItem, objectId, type SiteList, type SiteSurvey } from './model.ts';
import { type FoundItem, type ItemKind, itemKinds } from './schema.ts';

export type Declared = {
  /** The product's. */
  cover: Cover | undefined;
  /** The product's and the site's. */
  exclude: Required<Exclusions>;
  holdsWriters: boolean;
  /** The ids in `writers.commands`. */
  commands?: readonly string[] | undefined;
};

/** `neighbours` share the site's database server, and `peers` have its release. */
export type Surroundings = { neighbours: Neighbour[]; peers: SiteSurvey[] };

export const mergeExclusions = (...all: (Exclusions | undefined)[]): Required<Exclusions> => {
  const of = (kind: keyof Exclusions): string[] => all.flatMap((one) => one?.[kind] ?? []);
  return {
    databases: of('databases'),
    links: of('links'),
    files: of('files'),
    accounts: of('accounts'),
    jobs: of('jobs'),
    objects: of('objects'),
  };
};

/** An account may be named without its host, and an object with its type. */
const isListed = (patterns: readonly string[] | undefined, item: FoundItem): boolean => {
  const names = [item.name];
  if (item.kind === 'accounts') names.push(item.name.replace(/@[^@]*$/, ''));
  if (item.kind === 'objects') names.push(objectId(item));
  return patterns?.some((pattern) => names.some((name) => matches(pattern, name))) ?? false;
};

/** The command `mes` holds the account or job `mes`, and also `mes_writer` and `mes@10.%`. */
const isHeldBy = (id: string, { name }: FoundItem): boolean =>
  `${name.toLowerCase().replaceAll(/[^a-z0-9]/g, '-')}-`.startsWith(`${id}-`);

/** What migrations leave in a database: the ledger, change capture and the freeze. Keys and triggers are `table.name`. */
const perennialObjects = [
  /^perennial(\.|$)/,
  /(^|\.)perennial_(delivery|delivered_rows|removed_rows|reverse|change_\w+|frozen(_\w+)?)(\.|\(|$)/,
  /(^|\.)perennial_\w+_[0-9a-f]{10}_[a-z]+(\(\))?$/,
];

const isPerennials = ({ name }: FoundItem): boolean => perennialObjects.some((one) => one.test(name));

/** The objects of other customers' sites, and those of staging sites. What either group lacks is the customer's own. */
const standardObjects = ({ customer, staging }: SiteSurvey, peers: readonly SiteSurvey[]): Set<string>[] => {
  const complete = peers.filter(
    ({ home, unknown }) => home && !unknown.some(({ kind }) => kind === 'objects'),
  );
  return [
    complete.filter((peer) => peer.customer !== customer),
    complete.filter((peer) => peer.staging && !staging),
  ]
    .filter((group) => group.length > 0)
    .map(
      (group) =>
        new Set(group.flatMap(({ items }) => items.filter(({ kind }) => kind === 'objects').map(objectId))),
    );
};

export const listOf = (
  survey: SiteSurvey,
  { cover, exclude, holdsWriters, commands = [] }: Declared,
  { neighbours, peers }: Surroundings,
): SiteList => {
  const { at, home, unknown } = survey;
  const claims = claimsOf(survey, cover);
  const stateOf = (item: FoundItem): ListedItem['state'] => {
    const { kind, name, obstacle } = item;
    if (kind === 'sessions' || obstacle === 'ownAccount') return 'seen';
    // Scripts get their names line by line.
    if (kind !== 'objects' && name.includes('\n')) return 'uncovered';
    if (kind === 'databases') return databaseState({ home, claims }, neighbours, exclude.databases, name);
    if (isListed(exclude[kind], item)) return 'excluded';
    if (kind === 'objects') return 'covered';
    if (kind === 'accounts' || kind === 'jobs')
      return (holdsWriters && !obstacle) || commands.some((id) => isHeldBy(id, item))
        ? 'covered'
        : 'uncovered';
    return isListed(cover?.[kind], item) || isListed(survey.cover[kind], item) ? 'covered' : 'uncovered';
  };
  const standards = standardObjects(survey, peers);
  const items = survey.items.filter((item) => item.kind !== 'objects' || !isPerennials(item));
  const all = items.map((item) => ({
    ...item,
    state: stateOf(item),
    isOwn: item.kind === 'objects' && standards.some((ids) => !ids.has(objectId(item))),
  }));
  const isAvailable = (name: string): boolean =>
    all.some((one) => one.kind === 'databases' && one.name === name && one.state !== 'otherSite');
  return {
    at,
    items: all.filter(
      ({ kind, isOwn, state, since }) => kind !== 'objects' || isOwn || state === 'excluded' || since,
    ),
    objects: all.filter(({ kind }) => kind === 'objects').length,
    knowsOwnObjects: standards.length > 0,
    missing: forDatabase(survey.cover.databases, home?.database).filter(
      (name) => !name.includes('*') && !isAvailable(name),
    ),
    unknown,
  };
};

export const itemsIn = ({ items }: SiteList, kind: ItemKind, state: ListedItem['state']): SiteList['items'] =>
  items.filter((item) => item.kind === kind && item.state === state);

/** The accounts that a server or its host creates for its administration. */
const administrators = /^(root|mysql|debian-sys-maint|postgres|rdsadmin|aliyun_root)(@|$)/;

/** What a rollback would miss, and nobody has decided on. Cron jobs are left out: most of them write no data. */
export const undecidedIn = ({ items }: SiteList): SiteList['items'] =>
  items.filter(
    ({ kind, name, state, obstacle }) =>
      state === 'uncovered' &&
      (kind === 'databases' ||
        (kind === 'accounts' && !administrators.test(name)) ||
        (kind === 'jobs' && obstacle !== 'outsideDatabase')),
  );

/** A survey lists the site's own database first. */
export const coverageFrom = (list: SiteList, { accounts, jobs, objects }: Required<Exclusions>): Coverage => {
  const names = (kind: ItemKind, state: ListedItem['state']): string[] =>
    itemsIn(list, kind, state).map(({ name }) => name);
  const own = itemsIn(list, 'objects', 'covered').filter(({ isOwn }) => isOwn);
  return {
    databases: names('databases', 'covered'),
    files: names('files', 'covered'),
    links: names('links', 'covered'),
    excludedLinks: names('links', 'excluded'),
    excludedAccounts: accounts,
    excludedJobs: jobs,
    excludedObjects: objects,
    ownObjects: [...new Set(own.map(objectId))],
  };
};

const newForMs = 30 * dayMs;

/** Those that need a decision first. */
export const shownItems = (
  { items }: SiteList,
  now: number,
): (SiteList['items'][number] & { isNew: boolean })[] =>
  items
    .map((item) => ({ ...item, isNew: item.kind !== 'sessions' && now - (item.since ?? 0) < newForMs }))
    .filter(({ kind, isOwn, isNew, state }) => kind !== 'objects' || isOwn || isNew || state === 'excluded')
    .sort(
      (a, b) =>
        itemStates.indexOf(a.state) - itemStates.indexOf(b.state) ||
        itemKinds.indexOf(a.kind) - itemKinds.indexOf(b.kind),
    );

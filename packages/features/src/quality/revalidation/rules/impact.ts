/** Decides which requirements an upgrade must test at a site. What cannot be shown to be unaffected is tested. */
import type { Release } from '@perennial/domain/delivery/release/rules';
import { parseVersion } from '@perennial/domain/delivery/release/version-order';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import { isNamed } from '@perennial/domain/delivery/upgrade/data/names';
import type { RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import type { ImpactReason, Protocol } from '../rules.ts';

const lower = (text: string): string => text.toLowerCase();

const hasAny = (names: readonly string[], ...wanted: string[]): boolean =>
  names.some((name) => wanted.map(lower).includes(lower(name)));

export const usesModule = ({ module }: Pick<RequirementSpec, 'module'>, id: string): boolean =>
  hasAny([module], id);

export const usesInterface = (
  { interfaces }: RequirementSpec,
  one: Protocol['interfaces'][number],
): boolean => hasAny(interfaces, one.id, one.kind, one.name);

export const usesCustomization = (
  { customizations }: RequirementSpec,
  one: Protocol['customizations'][number],
): boolean => hasAny(customizations, one.id, one.name);

/** A table may be named without its schema. */
const usesTable = ({ tables }: RequirementSpec, table: string): boolean =>
  [table, table.slice(table.indexOf('.') + 1)].some((name) =>
    isNamed({ tables: tables.map(lower) }, lower(name)),
  );

/** A site that skips releases gets their changes too. */
export const releasesBetween = (releases: readonly Release[], from: string, to: string): Release[] =>
  releases.filter(
    ({ version, state }) =>
      state !== 'draft' &&
      compareVersions(version, to) <= 0 &&
      (!parseVersion(from) || compareVersions(version, from) > 0),
  );

export const changedModules = (releases: readonly Release[]): string[] | undefined =>
  releases.length > 0 && releases.every(({ modules }) => modules?.length)
    ? [...new Set(releases.flatMap(({ modules = [] }) => modules))].sort()
    : undefined;

export type Change = Pick<Protocol, 'modules' | 'customizations' | 'interfaces'> & {
  tables: string[];
  /** The rehearsal read every table, and started from the site's version. */
  knowsAllTables: boolean;
  /** A release can name only these. */
  registeredModules: string[];
};

const reasonsFor = (spec: RequirementSpec, change: Change): ImpactReason[] => {
  const { modules, tables, interfaces, customizations, knowsAllTables } = change;
  const reasons: (ImpactReason | false | undefined)[] = [
    spec.risk === 'high' && 'risk',
    modules?.some((one) => usesModule(spec, one)) && 'module',
    tables.some((one) => usesTable(spec, one)) && 'table',
    interfaces.some((one) => usesInterface(spec, one)) && 'interface',
    customizations.some((one) => usesCustomization(spec, one)) && 'customization',
    spec.regulation !== undefined && 'regulation',
    spec.customer !== undefined && 'own',
  ];
  const found = reasons.flatMap((reason) => reason || []);
  const canBeNamed = change.registeredModules.some((one) => usesModule(spec, one));
  const isUnknown = !modules || !canBeNamed || (spec.tables.length > 0 && !knowsAllTables);
  return found.length === 0 && isUnknown ? ['unknown'] : found;
};

export const affectedBy = (specs: readonly RequirementSpec[], change: Change): Protocol['affected'] =>
  specs
    .map((spec) => ({ key: spec.key, reasons: reasonsFor(spec, change) }))
    .filter(({ reasons }) => reasons.length > 0);

/** Of the tables of another customer's system, only those that a requirement spells out are known not to be private. */
export const withoutPrivateTables = (
  tables: string[],
  specs: readonly RequirementSpec[],
): Protocol['tables'] => {
  const known = new Set(specs.flatMap((spec) => spec.tables).map(lower));
  const names = tables.filter((name) => known.has(lower(name)));
  return { names, withheld: tables.length - names.length };
};

/** Whether an advisory affects a release. What cannot be decided is unknown, never unaffected. */
import type { ReleaseRef } from '@perennial/domain/delivery/release/rules';
import type { SbomComponent } from '@perennial/domain/delivery/release/sbom/read';
import { parseVersion } from '@perennial/domain/delivery/release/version-order';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import type { Affected } from './osv.ts';
import { type Installed, installedOf, type Named, namedBy, shortName } from './packages.ts';
import { type Compare, semantic } from './versions.ts';

export const verdicts = ['affected', 'unknown', 'unaffected'] as const;
export type Verdict = (typeof verdicts)[number];

export const unknownCauses = [
  'noRelease',
  'noSbom',
  'noPackage',
  'unidentified',
  'incomparable',
  'noSource',
] as const;

export type Match = {
  verdict: 'affected' | 'unknown';
  cause?: (typeof unknownCauses)[number];
  component?: string;
  version?: string;
  fixedIn?: string | undefined;
};

export const worstOf = (all: readonly Verdict[]): Verdict =>
  verdicts.find((one) => all.includes(one)) ?? 'unaffected';

type Events = Affected['ranges'][number]['events'];

/** The newest event at or before the version decides. Events may be in any order. */
const inRange = (version: string, events: Events, compare: Compare): Verdict => {
  const points = events
    .flatMap((event) => Object.entries(event))
    .map(([kind, at = '']) => {
      const order =
        kind === 'introduced' && at === '0' ? 1 : kind === 'limit' && at === '*' ? -1 : compare(version, at);
      return { kind, at, order: order ?? Number.NaN };
    });
  if (points.some(({ order }) => Number.isNaN(order))) return 'unknown';
  const limits = points.filter(({ kind }) => kind === 'limit');
  if (limits.length > 0 && limits.every(({ order }) => order >= 0)) return 'unaffected';
  // Of two events at one version, `introduced` comes after `fixed` and before `last_affected`.
  const ties = ['fixed', 'introduced', 'last_affected'];
  const last = points
    .filter(({ kind, order }) => kind !== 'limit' && (kind === 'last_affected' ? order > 0 : order >= 0))
    .toSorted(
      (a, b) =>
        Number(b.at === '0') - Number(a.at === '0') ||
        compare(a.at, b.at) ||
        ties.indexOf(a.kind) - ties.indexOf(b.kind),
    )
    .at(-1);
  return last?.kind === 'introduced' ? 'affected' : 'unaffected';
};

const verdictOf = (
  version: string,
  { ranges, versions }: Affected,
  compare: Compare | undefined,
): Verdict => {
  if (version === '') return 'unknown';
  if (versions.some((one) => one === version || compare?.(one, version) === 0)) return 'affected';
  const comparable = ranges.filter(({ type }) => type !== 'GIT');
  if (comparable.length > 0)
    return worstOf(
      comparable.map(({ type, events }) =>
        inRange(
          version,
          events,
          type === 'SEMVER' ? semantic : (type === 'ECOSYSTEM' && compare) || (() => undefined),
        ),
      ),
    );
  const listIsAll =
    ranges.length === 0 && versions.length > 0 && (!compare || compare(version, version) === 0);
  return listIsAll ? 'unaffected' : 'unknown';
};

const fixOf = (version: string, { ranges }: Affected, compare: Compare = semantic): string | undefined =>
  ranges
    .flatMap(({ type, events }) => (type === 'GIT' ? [] : events.flatMap(({ fixed }) => fixed ?? [])))
    .filter((fixed) => (compare(fixed, version) ?? 0) > 0)
    .toSorted((a, b) => compare(a, b) ?? 0)[0];

/** A release's packages by key, by short name and by type. */
export type Inventory = Map<string, Installed[]>;

export const inventoryOf = (components: readonly SbomComponent[]): Inventory => {
  const all = components.flatMap(installedOf);
  return new Map([
    ...Map.groupBy(all, ({ key }) => key ?? ''),
    ...Map.groupBy(all, ({ name, source = name }) => `name:${shortName(source)}`),
    ...Map.groupBy(all, ({ type }) => `type:${type}`),
  ]);
};

const isOtherRelease = ({ distro }: Named, one: Installed): boolean =>
  distro !== undefined && one.distro !== undefined && !`${one.distro}.`.startsWith(`${distro}.`);

const seriesOf = ({ version }: Installed): string | undefined => /\d+\.\d+/.exec(version)?.[0];

/**
 * If the SBOM names no source packages, any of the distribution's packages with an affected version may have been
 * built from the advisory's. A package of that very name narrows this down to its version series.
 */
const withoutSource = (entry: Affected, named: Named, inventory: Inventory): Match[] => {
  const all = (named.type?.includes('/') && inventory.get(`type:${named.type}`)) || [];
  if (all.some(({ source }) => source)) return [];
  const namesake = all.find(({ key }) => key === named.key);
  const isPossible = all.some(
    (one) =>
      !isOtherRelease(named, one) &&
      (!namesake || seriesOf(namesake) === seriesOf(one)) &&
      verdictOf(one.version, entry, named.compare) !== 'unaffected',
  );
  return isPossible ? [{ verdict: 'unknown', cause: 'noSource' }] : [];
};

const matchEntry = (entry: Affected, inventory: Inventory): Match[] => {
  if (!entry.package) return [];
  const named = namedBy(entry.package);
  const { key, type, compare, distro } = named;
  const sameName = inventory.get(`name:${shortName(entry.package.name)}`) ?? [];
  const candidates = [
    ...((key && inventory.get(key)) || []),
    ...sameName.filter((one) => !type || !one.type),
  ];
  const matches = candidates.flatMap((one): Match[] => {
    // A derived distribution numbers its releases in its own way.
    if (one.type && isOtherRelease(named, one)) return [];
    const verdict = verdictOf(one.version, entry, compare);
    if (verdict === 'unaffected') return [];
    const found = { component: one.name, version: one.version };
    if (!key || one.key !== key || (distro && !one.distro))
      return [{ ...found, verdict: 'unknown', cause: 'unidentified' }];
    return [
      verdict === 'unknown'
        ? { ...found, verdict, cause: 'incomparable' }
        : { ...found, verdict, fixedIn: fixOf(one.version, entry, compare) },
    ];
  });
  return matches.length > 0 ? matches : withoutSource(entry, named, inventory);
};

/** Empty if the release is unaffected. */
export const matchesOf = (affected: readonly Affected[], inventory: Inventory): Match[] => {
  if (!affected.some((entry) => entry.package)) return [{ verdict: 'unknown', cause: 'noPackage' }];
  const all = affected.flatMap((entry) => matchEntry(entry, inventory));
  return [...new Map(all.map((one) => [`${one.component}@${one.version}/${one.verdict}`, one])).values()];
};

/** The vendor's product that the entry is about. A package of a public ecosystem only has the same name. */
export const productOf = (
  { package: named }: Affected,
  products: ReadonlySet<string>,
): string | undefined => {
  const name = named?.name.toLowerCase() ?? '';
  return named && products.has(name) && namedBy(named).type === undefined ? name : undefined;
};

const compareReleases: Compare = (a, b) =>
  parseVersion(a) && parseVersion(b) ? compareVersions(a, b) : undefined;

/** The vendor's own product needs no SBOM, and its versions are ordered as its releases are. */
export const matchProduct = (entry: Affected, { product, version }: ReleaseRef): Match[] => {
  const ranges = entry.ranges.map((one) => (one.type === 'SEMVER' ? { ...one, type: 'ECOSYSTEM' } : one));
  const verdict = verdictOf(version, { ...entry, ranges }, compareReleases);
  const found = { component: product, version };
  if (verdict === 'unaffected') return [];
  if (verdict === 'unknown') return [{ ...found, verdict, cause: 'incomparable' }];
  return [{ ...found, verdict, fixedIn: fixOf(version, entry, compareReleases) }];
};

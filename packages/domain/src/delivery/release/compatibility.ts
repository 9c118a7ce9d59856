/** Whether a site can take a release: every reason why not, all at once. */

import { msg } from '@perennial/messages/message';
import type { Advice } from '@perennial/messages/plain';
import { advice } from '../../input/advice.ts';
import { type Release, type ReleaseRef, releaseId, type SiteInventory } from './rules.ts';
import { compareVersions, isWithin, platformVersion } from './versions.ts';

/** An `error` keeps the site out; a `warning` is for people to weigh. */
export type CompatibilityFinding = Advice & {
  level: 'error' | 'warning';
  code:
    | 'state'
    | 'installed'
    | 'from'
    | 'platform'
    | 'dependency'
    | 'interface'
    | 'customization'
    | 'training';
};

type Finding = (
  code: CompatibilityFinding['code'],
  ...words: Parameters<typeof advice>
) => CompatibilityFinding;
const error: Finding = (code, ...words) => ({ level: 'error', code, ...advice(...words) });
const warning: Finding = (code, ...words) => ({ level: 'warning', code, ...advice(...words) });

type Check = (release: Release, site: SiteInventory) => CompatibilityFinding[];

const versionOf = (installed: readonly ReleaseRef[], product: string): string | undefined =>
  installed.find((one) => one.product === product)?.version;

/** Why nobody can install it, whatever a site has. */
export const stateFindings = (release: Release): CompatibilityFinding[] => {
  const id = releaseId(release);
  switch (release.state) {
    case 'released':
      return [];
    case 'draft':
      return [error('state', msg('compatibility.draft', { id }), msg('remedy.releaseFirst'))];
    case 'withdrawn':
      return [error('state', msg('compatibility.withdrawn', { id }), msg('remedy.otherRelease'))];
  }
};

const path: Check = ({ product, version, from }, { site, installed }) => {
  const now = versionOf(installed, product);
  if (now === undefined)
    return [
      error('installed', msg('compatibility.notInstalled', { site, product }), msg('remedy.enterInstalled')),
    ];
  if (compareVersions(now, version) === 0)
    return [
      error(
        'installed',
        msg('compatibility.alreadyInstalled', { site, product, version }),
        msg('remedy.excludeSite'),
      ),
    ];
  return isWithin(now, from)
    ? []
    : [
        error(
          'from',
          msg('compatibility.from', { site, product, now, version, from }),
          msg('remedy.upgradeFirst', { from }),
        ),
      ];
};

const platforms: Check = (release, { site, platforms: held }) =>
  release.platforms.flatMap(({ name, range }) => {
    const text = held.find((one) => one.name === name)?.version;
    const version = text === undefined ? undefined : platformVersion(text);
    if (version === undefined)
      return [
        error(
          'platform',
          msg('compatibility.platformUnknown', { name, site, range }),
          msg('remedy.enterPlatform'),
        ),
      ];
    return isWithin(version, range)
      ? []
      : [
          error(
            'platform',
            msg('compatibility.platform', { site, name, version: text ?? '', range }),
            msg('remedy.upgradeOther', { name }),
          ),
        ];
  });

const dependencies: Check = ({ dependsOn }, { site, installed }) =>
  dependsOn.flatMap(({ product, range }) => {
    const now = versionOf(installed, product);
    return now !== undefined && isWithin(now, range)
      ? []
      : [
          error(
            'dependency',
            msg('compatibility.dependency', { site, product, range, now: now ?? msg('list.none') }),
            msg('remedy.dependency', { product, range }),
          ),
        ];
  });

const interfaces: Check = (release, { site, interfaces: held }) =>
  held.flatMap(({ id, kind, version: text }) => {
    const wanted = release.interfaces.find((one) => one.name === kind);
    if (!wanted)
      return [
        warning(
          'interface',
          msg('compatibility.interfaceUndeclared', { site, kind, id }),
          msg('remedy.tryStaging'),
        ),
      ];
    const version = text === undefined ? undefined : platformVersion(text);
    if (version === undefined)
      return wanted.range === '*'
        ? []
        : [
            warning(
              'interface',
              msg('compatibility.interfaceUnknown', { kind, id, site, range: wanted.range }),
              msg('remedy.enterInterface'),
            ),
          ];
    return isWithin(version, wanted.range)
      ? []
      : [
          error(
            'interface',
            msg('compatibility.interface', { kind, id, site, version: text ?? '', range: wanted.range }),
            msg('remedy.upgradeOther', { name: id }),
          ),
        ];
  });

const customizations: Check = ({ product, version }, { site, customizations: held }) =>
  held
    .filter((one) => one.product === product)
    .flatMap(({ id, worksWith }) => {
      if (worksWith !== undefined && isWithin(version, worksWith)) return [];
      const remedy = msg('remedy.tryCustomization');
      return worksWith === undefined
        ? [warning('customization', msg('compatibility.customizationUnknown', { id, site }), remedy)]
        : [
            error(
              'customization',
              msg('compatibility.customization', { id, site, product, worksWith }),
              remedy,
            ),
          ];
    });

const training: Check = ({ training: courses }, { site, courses: taken }) =>
  courses
    .filter((course) => !taken.includes(course))
    .map((course) =>
      error('training', msg('compatibility.training', { site, course }), msg('remedy.holdCourse')),
    );

const checks: Check[] = [path, platforms, dependencies, interfaces, customizations, training];

/** Why one site cannot take it, and whatever people should weigh before it does. */
export const siteFindings: Check = (release, site) => checks.flatMap((check) => check(release, site));

export const compatibilityOf: Check = (release, site) => [
  ...stateFindings(release),
  ...siteFindings(release, site),
];

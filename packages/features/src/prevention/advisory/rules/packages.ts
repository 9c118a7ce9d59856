/** How OSV and SBOMs name the same package. */

import type { SbomComponent } from '@perennial/domain/delivery/release/sbom/read';
import { releaseIn, sourcePackageIn } from './distributions.ts';
import {
  alpine,
  type Compare,
  composer,
  debian,
  maven,
  nuGet,
  pep440,
  rpm,
  rubyGems,
  semantic,
} from './versions.ts';

/** By OSV's name: the start of the package URL, and the version order. */
const ecosystems = new Map<string, [purl: string, compare: Compare]>([
  ['npm', ['npm', semantic]],
  ['PyPI', ['pypi', pep440]],
  ['Maven', ['maven', maven]],
  ['Go', ['golang', semantic]],
  ['crates.io', ['cargo', semantic]],
  ['NuGet', ['nuget', nuGet]],
  ['RubyGems', ['gem', rubyGems]],
  ['Packagist', ['composer', composer]],
  ['Hex', ['hex', semantic]],
  ['Pub', ['pub', semantic]],
  ['Debian', ['deb/debian', debian]],
  ['Ubuntu', ['deb/ubuntu', debian]],
  ['Alpine', ['apk/alpine', alpine]],
  ['openEuler', ['rpm/openeuler', rpm]],
  ['Rocky Linux', ['rpm/rocky', rpm]],
  ['AlmaLinux', ['rpm/almalinux', rpm]],
]);

const purlTypes = [...ecosystems.values()].map(([type]) => type);

const decoded = (text: string): string =>
  new URLSearchParams(`v=${text.replace(/[+&]/g, encodeURIComponent)}`).get('v') ?? text;

const normalizedPath = (path: string): string =>
  (path.startsWith('pypi/') ? path.replace(/[-_.]+/g, '-') : path).toLowerCase();

export const shortName = (name: string): string =>
  (name.split(/[/:]/).at(-1) ?? '').toLowerCase().replace(/[-_.]+/g, '-');

const readPurl = (purl: string) => {
  const [, path = '', version = '', query] =
    /^pkg:\/*([^?#]*?)(?:@([^/@?#]*))?(?:\?([^#]*))?(?:#.*)?$/.exec(purl) ?? [];
  return {
    path: decoded(path),
    version: decoded(version),
    qualifiers: new URLSearchParams(query?.replaceAll('+', '%2B')),
  };
};

export type Installed = {
  name: string;
  version: string;
  /** The name of its source package, if this entry stands for that. */
  source?: string | undefined;
  /** The start of its package URL, if that is of a supported ecosystem. */
  type?: string | undefined;
  /** Undefined if the SBOM does not say which ecosystem it is from. */
  key?: string | undefined;
  /** The numbers of its distribution's release, such as `12` or `22.04`. */
  distro?: string | undefined;
};

/** Distributions publish advisories for source packages, so a binary package also stands for its source. */
export const installedOf = ({ name, version, purl, source: stated }: SbomComponent): Installed[] => {
  const { path, version: pinned, qualifiers } = readPurl(purl ?? '');
  const own = { name, version: (pinned || version).replace(/^go(?=\d)/, '') };
  const epoch = qualifiers.get('epoch');
  if (epoch && !own.version.includes(':')) own.version = `${epoch}:${own.version}`;
  const key = path === '' || path.startsWith('generic/') ? undefined : normalizedPath(path);
  const type = purlTypes.find((one) => key?.startsWith(`${one}/`));
  const binary = { ...own, key, type, distro: releaseIn(qualifiers) };
  const source = sourcePackageIn(qualifiers) ?? stated;
  if (!source) return [binary];
  const sourceKey = key && normalizedPath(path.replace(/[^/]*$/, () => source.name));
  return [binary, { ...binary, source: source.name, version: source.version || own.version, key: sourceKey }];
};

export type Named = {
  type?: string | undefined;
  key?: string | undefined;
  compare?: Compare | undefined;
  distro?: string | undefined;
};

export const namedBy = ({
  ecosystem,
  name,
  purl,
}: {
  ecosystem: string;
  name: string;
  purl?: string | undefined;
}): Named => {
  const [family = '', ...rest] = ecosystem.split(':');
  const [type, compare] = ecosystems.get(family) ?? [];
  if (type === undefined) return { key: purl && normalizedPath(readPurl(purl).path) };
  const distro = type.includes('/') ? /\d+(\.\d+)*/.exec(rest.join(':'))?.[0] : undefined;
  return { key: normalizedPath(`${type}/${name.replace(':', '/')}`), type, compare, distro };
};

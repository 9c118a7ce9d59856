/** What the qualifiers of a package URL say about a Linux distribution's package. Each SBOM tool has its own. */
import type { SourcePackage } from '@perennial/domain/delivery/release/sbom/read';

const codenames = new Map(
  Object.entries({
    jessie: '8',
    stretch: '9',
    buster: '10',
    bullseye: '11',
    bookworm: '12',
    trixie: '13',
    forky: '14',
    trusty: '14.04',
    xenial: '16.04',
    bionic: '18.04',
    focal: '20.04',
    jammy: '22.04',
    noble: '24.04',
  }),
);

/** The numbers of the distribution's release, such as `12` or `22.04`. */
export const releaseIn = (qualifiers: URLSearchParams): string | undefined => {
  const named = qualifiers.get('distro') ?? qualifiers.get('os_version') ?? '';
  return (
    /\d+(\.\d+)*/.exec(named)?.[0] ?? codenames.get(named.toLowerCase().replace(/^(debian|ubuntu)-/, ''))
  );
};

export const sourcePackageIn = (qualifiers: URLSearchParams): SourcePackage | undefined => {
  const named = ['upstream', 'source', 'sourcerpm', 'origin'].map((key) => qualifiers.get(key)).find(Boolean);
  if (!named) return undefined;
  const [name = '', version] =
    /^(.+)-([^-]+-[^-]+)\.(?:no)?src\.rpm$/.exec(named)?.slice(1) ?? named.split('@');
  return { name, version: version ?? qualifiers.get('sourceversion') ?? undefined };
};

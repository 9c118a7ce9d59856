/** The package's software bill of materials, in CycloneDX 1.6. It has no timestamp, so one release always yields the same file. */
import type { Entry, Lock } from '@perennial/devstack/lockfile/complete';
import { shrinkwrapOf } from './shrinkwrap.ts';

type Component = {
  type: 'application' | 'library';
  'bom-ref': string;
  name: string;
  version?: string;
  purl: string;
  licenses?: { license: { name: string } }[];
  hashes?: { alg: 'SHA-512'; content: string }[];
  properties?: { name: string; value: string }[];
};

export type Sbom = {
  bomFormat: 'CycloneDX';
  specVersion: '1.6';
  version: 1;
  metadata: { component: Component };
  components: Component[];
};

const nameOf = (path: string, { name }: Entry): string => name ?? path.replace(/.*node_modules\//, '');

const componentOf = ({ packages }: Lock, path: string): Component => {
  const entry = packages[path];
  if (!entry) throw new Error(`${path} is bundled but is not in package-lock.json; run npm ci`);
  const { version, license, integrity } = entry;
  const name = nameOf(path, entry);
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`;
  const hash = integrity?.match(/sha512-(\S+)/)?.[1];
  return {
    type: path === '' ? 'application' : 'library',
    'bom-ref': purl,
    name,
    version,
    purl,
    ...(license ? { licenses: [{ license: { name: license } }] } : {}),
    ...(hash ? { hashes: [{ alg: 'SHA-512', content: Buffer.from(hash, 'base64').toString('hex') }] } : {}),
  };
};

/** Vite lists what it has bundled in a licence file, as `## NAME - VERSION (LICENCE)`. */
const consolePaths = ({ packages }: Lock, licences: string): string[] => {
  const paths = new Map(
    Object.entries(packages).map(([path, entry]) => [`${nameOf(path, entry)} - ${entry.version}`, path]),
  );
  const listed = licences.match(/(?<=^## )\S+ - \d\S*/gm);
  if (!listed)
    throw new Error("the console's licences.md lists no package; check the format that Vite writes");
  return listed.map((heading) => paths.get(heading) ?? heading);
};

/** `bundled`: the folders of the packages in the servers' bundles, relative to the lock file. */
export const sbomOf = (lock: Lock, bundled: string[], consoleLicences: string): Sbom => {
  const groups = {
    bundled,
    console: consolePaths(lock, consoleLicences),
    installed: Object.keys(shrinkwrapOf(lock).packages).filter((path) => path !== ''),
  };
  const components = new Map<string, Component>();
  for (const [value, paths] of Object.entries(groups))
    for (const component of paths.map((path) => componentOf(lock, path))) {
      const others = components.get(component.purl)?.properties?.filter((one) => one.value !== value) ?? [];
      components.set(component.purl, {
        ...component,
        properties: [...others, { name: 'perennial:delivery', value }],
      });
    }
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component: componentOf(lock, '') },
    components: [...components.values()].sort((a, b) => (a.purl < b.purl ? -1 : 1)),
  };
};

/** The part of the checkout's lock file that the package needs at run time. */
import { type Entry, type Lock, placesFor } from '@perennial/devstack/lockfile/complete';

export type Shrinkwrap = Lock & Pick<Entry, 'name' | 'version'> & { lockfileVersion: 3 };

/** Paths of the packages that the root's `dependencies` lead to, and of the root itself. */
const reachable = ({ packages }: Lock, withOptional: boolean): Set<string> => {
  const paths = new Set(['']);
  for (const path of paths) {
    const entry = packages[path] ?? {};
    const names = [
      ...Object.keys({ ...entry.dependencies, ...(withOptional ? entry.optionalDependencies : {}) }),
      ...Object.keys(entry.peerDependencies ?? {}).filter(
        (name) => !entry.peerDependenciesMeta?.[name]?.optional,
      ),
    ];
    for (const name of names) {
      const found = placesFor(path, name).find((place) => packages[place]);
      if (!found)
        throw new Error(
          `package-lock.json lacks ${name}, which ${path || 'the package'} needs; run npm install`,
        );
      paths.add(found);
    }
  }
  return paths;
};

export const shrinkwrapOf = (lock: Lock): Shrinkwrap => {
  const { name, version, license, dependencies } = lock.packages[''] ?? {};
  const [all, required] = [reachable(lock, true), reachable(lock, false)];
  const packages: Lock['packages'] = { '': { name, version, license, dependencies } };
  for (const [path, { dev: _dev, devOptional: _devOptional, peer: _peer, ...entry }] of Object.entries(
    lock.packages,
  ))
    if (path !== '' && all.has(path))
      packages[path] = { ...entry, optional: required.has(path) ? undefined : true };
  return { name, version, lockfileVersion: 3, packages };
};

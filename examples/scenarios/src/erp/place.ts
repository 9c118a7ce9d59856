/** A site's folder: `releases/VERSION`, `current`, `backups`, and marks such as `maintenance`. */
import { existsSync } from 'node:fs';
import { readFile, readlink } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Release, ReleaseModule } from './release.ts';

const isRelease = (module: unknown): module is ReleaseModule =>
  typeof module === 'object' && module !== null && 'release' in module;

export const placeOf = (folder: string) => {
  const at = (...names: string[]): string => join(folder, ...names);
  return {
    at,
    has: (mark: string): boolean => existsSync(at(mark)),
    isClosed: (): boolean => existsSync(at('maintenance')),
    /** The installed version. */
    version: async (): Promise<string> => basename(await readlink(at('current'))),
    /** Planted ones, a line each. */
    faults: async (): Promise<string[]> =>
      (await readFile(at('faults'), 'utf8').catch(() => '')).split('\n').filter((line) => line !== ''),
    release: async (version: string): Promise<Release> => {
      const module: unknown = await import(pathToFileURL(at('releases', version, 'app.ts')).href);
      if (!isRelease(module)) throw new Error(`${version} is no release of the ERP`);
      return module.release;
    },
  };
};

export type Place = ReturnType<typeof placeOf>;

export type Site = { place: Place; database: string; port: number };

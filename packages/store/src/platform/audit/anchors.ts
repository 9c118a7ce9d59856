/**
 * Each tenant's newest checkpoint, held outside the store. After a restore from an older backup, nothing else shows how
 * long the log was.
 */
import { mkdir, open, readdir, readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';

export type Anchors = {
  /** Tenants that have a checkpoint. */
  tenants(): Promise<string[]>;
  newest(tenant: string): Promise<string | undefined>;
  /** Replaces the previous one. */
  keep(tenant: string, note: string): Promise<void>;
};

/** Lost with the process, so a restore while it is down is not detected. */
export const memoryAnchors = (): Anchors => {
  const notes = new Map<string, string>();
  return {
    tenants: async () => [...notes.keys()].sort(),
    newest: async (tenant) => notes.get(tenant),
    keep: async (tenant, note) => {
      notes.set(tenant, note);
    },
  };
};

const suffix = '.checkpoint';
const isMissing = (e: unknown): boolean => e instanceof Error && 'code' in e && e.code === 'ENOENT';

/** One file per tenant, replaced atomically. Not cached: the sealer may write from another process. */
export const fileAnchors = (dir: string): Anchors => {
  const fileOf = (tenant: string): string => join(dir, `${encodeURIComponent(tenant)}${suffix}`);
  return {
    async tenants() {
      const names = await readdir(dir).catch((e: unknown) => {
        if (isMissing(e)) return [];
        throw e;
      });
      return names
        .filter((name) => name.endsWith(suffix))
        .map((name) => decodeURIComponent(name.slice(0, -suffix.length)))
        .sort();
    },
    async newest(tenant) {
      try {
        return await readFile(fileOf(tenant), 'utf8');
      } catch (e) {
        if (isMissing(e)) return;
        throw e;
      }
    },
    async keep(tenant, note) {
      await mkdir(dir, { recursive: true });
      const draft = `${fileOf(tenant)}.${process.pid}`;
      const file = await open(draft, 'w');
      try {
        await file.writeFile(note);
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(draft, fileOf(tenant));
    },
  };
};

import { readFileSync } from 'node:fs';
import { type MasterKeyRing, masterKeyRing } from './ring.ts';

/** Holds the new key during a rotation, and then replaces `file`. */
export const nextKeyFile = (file: string): string => `${file}.next`;

/** The keys in base64, the new one first. Read in this order, a rename in between hides neither. */
export const readKeyFiles = (file: string): string[] =>
  [nextKeyFile(file), file].flatMap((path) => {
    try {
      return readFileSync(path, 'utf8').trim();
    } catch (e) {
      if (e instanceof Error && 'code' in e && e.code === 'ENOENT') return [];
      throw e;
    }
  });

type Settings = {
  PERENNIAL_MASTER_KEY: readonly Uint8Array[];
  PERENNIAL_MASTER_KEY_FILE?: string | undefined;
};

/** The ring of a service. Its store and everything else that uses the master key must share it. */
export const serviceKeyRing = ({
  PERENNIAL_MASTER_KEY: keys,
  PERENNIAL_MASTER_KEY_FILE: file,
}: Settings): MasterKeyRing => {
  if (!file) return masterKeyRing(keys);
  const reload = (): Uint8Array[] => readKeyFiles(file).map((key) => Buffer.from(key, 'base64'));
  return { ...masterKeyRing([...keys, ...reload()]), reload };
};

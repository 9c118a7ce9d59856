/** The master keys in a data folder. A key is saved among the retired ones before its file is replaced. */
import { randomBytes } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { masterKeyFile } from '@perennial/devstack/master-key';
import { nextKeyFile, readKeyFiles } from '@perennial/store/platform/master-key/file';
import {
  distinctKeys,
  isSameKey,
  type MasterKeyRing,
  masterKeyId,
} from '@perennial/store/platform/master-key/ring';
import type { Installation } from '../backup/installation.ts';

const retiredFolder = (dir: string): string => join(dir, 'retired-master-keys');

export const retiredKeyFile = (dir: string, id: string): string => join(retiredFolder(dir), `${id}.key`);

const syncFolder = (folder: string): void => {
  const descriptor = openSync(folder, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
};

/** Atomic, and on disk when it returns. */
const writeKey = (
  file: string,
  key: Uint8Array,
  publish: (draft: string, file: string) => void = renameSync,
): void => {
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, Buffer.from(key).toString('base64'), { mode: 0o600, flush: true });
  try {
    publish(draft, file);
  } finally {
    rmSync(draft, { force: true });
  }
  syncFolder(dirname(file));
};

const retireAllBut = (dir: string, kept: readonly Uint8Array[]): void => {
  for (const key of readKeyFiles(masterKeyFile(dir)).map((text) => Buffer.from(text, 'base64'))) {
    if (kept.some((one) => isSameKey(one, key))) continue;
    mkdirSync(retiredFolder(dir), { recursive: true, mode: 0o700 });
    writeKey(retiredKeyFile(dir, masterKeyId(key)), key);
    syncFolder(dir);
  }
};

/** Keeps the key of an interrupted rotation. A hard link, unlike a rename, cannot replace that of a concurrent one. */
export const createNextKey = (dir: string): void => {
  const next = nextKeyFile(masterKeyFile(dir));
  if (!existsSync(next)) writeKey(next, randomBytes(32), linkSync);
};

/** Ends a rotation to `key`, unless a concurrent run already has. */
export const promoteNextKey = (dir: string, key: Uint8Array): void => {
  const file = masterKeyFile(dir);
  const [next = '', current] = readKeyFiles(file);
  if (current === undefined || !isSameKey(Buffer.from(next, 'base64'), key)) return;
  retireAllBut(dir, [key]);
  renameSync(nextKeyFile(file), file);
  syncFolder(dir);
};

/** The ring's first key, if the store has yet to be rotated to it. */
export const unusedNewKey = ({
  keys: [first],
  active,
  previous,
  retired,
}: MasterKeyRing): Uint8Array | undefined => {
  const used = [active, previous ?? active, ...retired.map(({ key }) => key)];
  return first && !used.some((key) => isSameKey(key, first)) ? first : undefined;
};

/** Writes the keys that a restored store needs. */
export const installKeys = (dir: string, ring: MasterKeyRing): void => {
  const file = masterKeyFile(dir);
  const [current, next] = ring.previous ? [ring.previous, ring.active] : [ring.active, unusedNewKey(ring)];
  // With a next key, the two files may swap their contents.
  retireAllBut(dir, next ? [] : [current]);
  if (next) writeKey(nextKeyFile(file), next);
  writeKey(file, current);
  if (!next) rmSync(nextKeyFile(file), { force: true });
};

/** Adds the folder's retired keys, which its older backups need. */
export const withRetiredKeys = (installation: Installation): Installation => {
  const { keyFolder, masterKey } = installation;
  const folder = keyFolder && retiredFolder(keyFolder);
  if (!folder || !existsSync(folder)) return installation;
  const retired = readdirSync(folder)
    .map((name) => Buffer.from(readFileSync(join(folder, name), 'utf8'), 'base64'))
    .filter(({ length }) => length === 32);
  return {
    ...installation,
    masterKey: { ...masterKey, keys: distinctKeys([...masterKey.keys, ...retired]) },
  };
};

/** The wrapped keys that are kept with the audit anchors, where a restore does not replace them. */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { mongo } from 'mongoose';
import { withClient } from '../../core/bulk-client.ts';
import type { Rows } from '../../core/rows.ts';
import type { SealKeyRow } from '../audit/seal-row.ts';
import { mirrorCollection } from '../audit/shared-anchors.ts';
import { keyCopies } from '../secret/key-copies.ts';
import { dataKeyBinding } from '../secret/key-ring.ts';
import { rewrapValue } from './rewrap.ts';
import type { MasterKeyRing } from './ring.ts';

/** AUDIT_ANCHORS and AUDIT_ANCHORS_URI. */
export type AnchorLocation = { folder?: string | undefined; uri?: string | undefined };

/** Includes the copies of keys that a restore has taken from the store. Those of another store are left alone. */
export const rewrapDataKeyCopies = async (
  { folder, uri }: AnchorLocation,
  ring: MasterKeyRing,
): Promise<void> => {
  const rewrapped = (row: Rows['dataKeys']): Rows['dataKeys'] => ({
    ...row,
    wrapped: rewrapValue(ring, dataKeyBinding(row), row.wrapped) ?? row.wrapped,
  });
  const copies = keyCopies({
    anchors: folder,
    onError: (cause, message) => {
      throw new Error(message, { cause });
    },
  });
  for (const row of copies.all()) copies.keep(rewrapped(row));
  if (!uri) return;
  await withClient(uri, async (client) => {
    const mirror = mirrorCollection(client);
    for await (const { _id, key } of mirror.find())
      if (key) await mirror.updateOne({ _id }, { $set: { key: rewrapped(key) } });
  });
};

const signingKeyFolder = (folder: string): string => join(folder, 'signing-keys');
const signingKeyCollection = (client: mongo.MongoClient): mongo.Collection<SealKeyRow> =>
  client.db().collection('anchorSigningKeys');

/** Without this copy, a backup from before the rotation could not verify the anchor that the new key has signed. */
export const keepSigningKeyCopy = async ({ folder, uri }: AnchorLocation, row: SealKeyRow): Promise<void> => {
  if (uri)
    await withClient(uri, (client) =>
      signingKeyCollection(client).replaceOne({ _id: row._id }, row, { upsert: true }),
    );
  if (folder === undefined || !existsSync(folder)) return;
  const file = join(signingKeyFolder(folder), `${encodeURIComponent(row.tenant)}.json`);
  mkdirSync(signingKeyFolder(folder), { recursive: true });
  writeFileSync(`${file}.draft`, JSON.stringify(row), { mode: 0o600, flush: true });
  renameSync(`${file}.draft`, file);
};

export const signingKeyCopies = async ({ folder, uri }: AnchorLocation): Promise<SealKeyRow[]> => {
  const shared = uri ? await withClient(uri, (client) => signingKeyCollection(client).find().toArray()) : [];
  const dir = folder && signingKeyFolder(folder);
  if (!dir || !existsSync(dir)) return shared;
  const names = readdirSync(dir).filter((name) => name.endsWith('.json'));
  return [...shared, ...names.map((name): SealKeyRow => JSON.parse(readFileSync(join(dir, name), 'utf8')))];
};

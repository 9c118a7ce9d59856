/**
 * Audit anchors in a second MongoDB database, for processes on several hosts. Checkpoints are read and written directly.
 * Issued numbers and copies of data keys are held in memory and synchronised in the background, so that opening a
 * ticket never waits for this database.
 */
import { type Collection, MongoClient } from 'mongodb';
import { openClient } from '../../core/client.ts';
import type { Rows } from '../../core/rows.ts';
import { StoreNotUsable } from '../../set-up/not-usable.ts';
import type { Anchors } from './anchors.ts';

type KeyRow = Rows['dataKeys'];
type Mirrored = { _id: string; number?: number; key?: KeyRow; at?: Date };

export type Mirror = {
  /** The highest number of the series that any process has issued; 0 if none is known. */
  floor(series: string): number;
  record(series: string, number: number): void;
  keepKey(row: KeyRow): void;
  keys(): KeyRow[];
};

export type SharedAnchors = Anchors & {
  mirror: Mirror;
  /** Writes this process's numbers and keys, and reads those of the others. What fails is written by the next call. */
  sync(): Promise<void>;
  /** Does not sync. */
  close(): Promise<void>;
};

export const mirrorCollection = (client: MongoClient): Collection<Mirrored> =>
  client.db().collection('anchorMirror');

/** A write can become visible after one with a later time stamp. */
const overlapMs = 60_000;

/** Parses the URI without connecting. */
const databaseOf = (uri: string): string[] => {
  const { hosts, srvHost, dbName } = new MongoClient(uri).options;
  return (srvHost ? [srvHost] : hosts).map((host) => `${host}/${dbName}`);
};

/**
 * `previous`: anchors that were used before, read for tenants that have no checkpoint here yet.
 * @throws StoreNotUsable if `uri` names the store's own database, which a restore would replace.
 */
export const sharedAnchors = (uri: string, storeUri: string, previous?: Anchors): SharedAnchors => {
  const ofStore = databaseOf(storeUri);
  if (databaseOf(uri).some((one) => ofStore.includes(one)))
    throw new StoreNotUsable(
      'server',
      'AUDIT_ANCHORS_URI names the same database as MONGODB_URI',
      'name a database that no restore of the store replaces',
    );
  const client = openClient(uri, { serverSelectionTimeoutMs: 3_000, maxPoolSize: 2 });
  const checkpoints = client.db().collection<{ _id: string; note: string }>('anchorCheckpoints');
  const mirrored = mirrorCollection(client);
  const known = new Map<string, Mirrored>();
  const unsent = new Set<string>();
  let readUpTo: number | undefined;

  const merge = (row: Mirrored): boolean => {
    const old = known.get(row._id);
    if (old && (old.number ?? 0) >= (row.number ?? 0)) return false;
    known.set(row._id, row);
    return true;
  };
  const add = (row: Mirrored): void => {
    if (merge(row)) unsent.add(row._id);
  };
  const push = async (): Promise<void> => {
    const rows = [...unsent].flatMap((id) => known.get(id) ?? []);
    if (rows.length === 0) return;
    await mirrored.bulkWrite(
      rows.map(({ _id, number = 0, key }) => ({
        updateOne: {
          filter: { _id },
          update: { $max: { number }, $currentDate: { at: true }, ...(key && { $setOnInsert: { key } }) },
          upsert: true,
        },
      })),
    );
    for (const row of rows) if (known.get(row._id) === row) unsent.delete(row._id);
  };
  const pull = async (): Promise<void> => {
    if (readUpTo === undefined) await mirrored.createIndex({ at: 1 });
    const rows = await mirrored.find({ at: { $gte: new Date((readUpTo ?? 0) - overlapMs) } }).toArray();
    for (const row of rows) merge(row);
    readUpTo = rows.reduce((latest, { at }) => Math.max(latest, at?.getTime() ?? 0), readUpTo ?? 0);
  };

  return {
    tenants: async () =>
      [...new Set([...(await checkpoints.distinct('_id')), ...((await previous?.tenants()) ?? [])])].sort(),
    newest: async (tenant) => (await checkpoints.findOne({ _id: tenant }))?.note ?? previous?.newest(tenant),
    async keep(tenant, note) {
      await checkpoints.updateOne({ _id: tenant }, { $set: { note } }, { upsert: true });
    },
    mirror: {
      floor: (series) => known.get(`number/${series}`)?.number ?? 0,
      record: (series, number) => add({ _id: `number/${series}`, number }),
      keepKey: (key) => add({ _id: `key/${key._id}`, key }),
      keys: () => [...known.values()].flatMap(({ key }) => key ?? []),
    },
    sync: () => push().then(pull),
    close: () => client.close(),
  };
};

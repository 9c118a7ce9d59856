import { recordLayouts } from '@perennial/domain/generated/features';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../core/context.ts';
import { missingIndexes } from '../core/indexes.ts';
import { sealKeyBinding } from '../platform/audit/seal-key.ts';
import { needsJobBackfill } from '../platform/job/backfill.ts';
import type { MasterKeyRing } from '../platform/master-key/ring.ts';
import { followKeyState } from '../platform/master-key/state.ts';
import { dataKeyBinding } from '../platform/secret/key-ring.ts';
import { type Binding, opens, type Wrapper, wrapper } from '../platform/secret/wrap.ts';
import { formatOf, setUp, storeFormat } from './format.ts';
import { StoreNotUsable } from './not-usable.ts';
import { encryptWebhookSecrets } from './webhook-secrets.ts';

const wireVersionOfMongoDb7 = 21;
const checkBinding: Binding = { purpose: 'key-check', tenant: '', id: 'store' };

export const checkServer = async (db: mongo.Db): Promise<void> => {
  const { setName, msg, maxWireVersion } = await db.command({ hello: 1 });
  if (maxWireVersion < wireVersionOfMongoDb7)
    throw new StoreNotUsable('server', 'The server at MONGODB_URI is older than MongoDB 7', 'upgrade it');
  if (setName === undefined && msg !== 'isdbgrid')
    throw new StoreNotUsable(
      'server',
      'The server at MONGODB_URI is not a replica set, so it has no transactions',
      'start mongod with --replSet and run rs.initiate(); one member is enough',
    );
};

type Wrapped = [binding: Binding, value: string];

/** Keys in use decide. A store without any remembers the first master key, so that all processes use the same. */
const wrappedValues = async ({ rows }: StoreContext, { wrap }: Wrapper): Promise<Wrapped[]> => {
  const dataKeys = await rows.dataKeys.find().limit(20).toArray();
  const sealKeys = await rows.sealKeys.find().limit(20).toArray();
  const inUse = [
    ...dataKeys.map((row): Wrapped => [dataKeyBinding(row), row.wrapped]),
    ...sealKeys.map((row): Wrapped => [sealKeyBinding(row.tenant), row.box]),
  ];
  if (inUse.length > 0) return inUse;
  const keyCheck = wrap(checkBinding, new Uint8Array());
  await rows.storeInfo.updateOne({ _id: 'store', keyCheck: { $exists: false } }, { $set: { keyCheck } });
  return [[checkBinding, (await rows.storeInfo.findOne({ _id: 'store' }))?.keyCheck ?? '']];
};

/** Also makes the store's key the ring's active one. */
export const checkMasterKey = async (context: StoreContext, ring: MasterKeyRing): Promise<void> => {
  if (await followKeyState(context, ring)) return;
  const values = await wrappedValues(context, wrapper(ring));
  // One is proof enough: a damaged key stops its own tenant, not the others.
  const key = ring.keys.find((one) => values.some(([binding, value]) => opens(one, binding, value)));
  if (key) {
    ring.active = key;
    return;
  }
  throw new StoreNotUsable(
    'masterKey',
    'PERENNIAL_MASTER_KEY is not the key that this store was encrypted with',
    'set it to the original key; `perennial up` keeps the one it generated in the file master-key of its data folder',
  );
};

export const checkedFormat = async (db: mongo.Db, context: StoreContext): Promise<number> => {
  await checkServer(db);
  const format = await formatOf(context);
  if (format === undefined)
    throw new StoreNotUsable(
      'notSetUp',
      `The database "${db.databaseName}" at MONGODB_URI was never set up`,
      'run `perennial setup`, or correct the database name in MONGODB_URI',
    );
  return format;
};

export const checkSetUp = async (
  db: mongo.Db,
  context: StoreContext,
  { uri, ring }: { uri: string; ring: MasterKeyRing | undefined },
): Promise<void> => {
  const format = await checkedFormat(db, context);
  // A new record type needs no new format: older builds ignore its collection.
  const missing = await missingIndexes(db, { ...recordLayouts, jobs: true });
  if (format < storeFormat || missing.length > 0 || (await needsJobBackfill(context)))
    await setUp(uri, context);
  if (!ring) return;
  await checkMasterKey(context, ring);
  await encryptWebhookSecrets(context, wrapper(ring));
};

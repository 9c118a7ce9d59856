/**
 * Appends events to a tenant's log. Each batch reads and writes the log's row in one transaction, so concurrent or
 * stale sealers cannot assign a leaf index twice. A checkpoint is stored with its tree, and leaves only after the commit.
 */

import { checkpointText } from '@perennial/domain/platform/audit/checkpoint';
import { emptyFrontier, frontierOf, frontierRoot, grow } from '@perennial/domain/platform/audit/frontier';
import { leafText } from '@perennial/domain/platform/audit/leaf';
import { leafHash } from '@perennial/domain/platform/audit/merkle';
import { tileWidth } from '@perennial/domain/platform/audit/tiles';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { ofTenant } from './marker.ts';
import { placeOf } from './place.ts';
import type { SealKey } from './seal-port.ts';
import type { LogRow } from './seal-row.ts';
import { fillTiles, tileId } from './tiles.ts';

const batch = 512;

export const frontierIn = (log: Pick<LogRow, 'size' | 'peaks'> | null) =>
  log
    ? frontierOf(
        log.size,
        log.peaks.map((p) => Buffer.from(p, 'hex')),
      )
    : emptyFrontier;

type Unplaced = Pick<Rows['audit'], '_id' | 'hash' | 'customer'>;

/** Returns false if the key has been retired. It writes, so that it conflicts with a rotation. */
const claimKey = async (
  rows: Collections,
  session: Session,
  { verifier }: SealKey,
  { tenant, size }: { tenant: string; size: number },
): Promise<boolean> => {
  const filter = { _id: tenant, publicKey: Buffer.from(verifier.key).toString('base64') };
  return (
    (await rows.sealKeys.updateOne(filter, { $set: { signedSize: size } }, { session })).matchedCount > 0
  );
};

const checkpointOf = (key: SealKey, log: Pick<LogRow, 'size' | 'peaks' | 'restored'>): string => {
  const { size, restored } = log;
  const root = frontierRoot(frontierIn(log));
  return key.sign(
    checkpointText({ origin: key.verifier.name, size, root, ...(restored ? { restored } : {}) }),
  );
};

/**
 * Appends the events as leaves and writes `state`. `log` must have been read in the same transaction. Returns the new
 * checkpoint, unless `state` leaves the log unsigned.
 */
export const appendLeaves = async (
  rows: Collections,
  session: Session,
  key: SealKey,
  { tenant, log, found }: { tenant: string; log: LogRow | null; found: readonly Unplaced[] },
  state: Pick<LogRow, 'holder' | 'until' | 'epoch' | 'restored' | 'unsigned'>,
): Promise<string | undefined> => {
  // Uses the writer's hash, so that verification detects an event altered before sealing.
  const entries = found.map(({ _id, hash, customer }) => ({ id: _id, event: hash, tag: key.tag(customer) }));
  const before = frontierIn(log);
  const partial = before.size % tileWidth > 0;
  const last = partial
    ? await rows.tiles.findOne({ _id: tileId(tenant, Math.floor(before.size / tileWidth)) }, { session })
    : null;
  if (partial && last?.entries.length !== before.size % tileWidth)
    throw new Error(
      `the last tile of the log of ${tenant} is not as long as its size of ${before.size} says`,
    );
  const after = grow(
    before,
    entries.map(({ event, tag }) => leafHash(leafText({ event, tag }))),
  );
  const peaks = after.peaks.map((p) => Buffer.from(p).toString('hex'));
  const next = { ...state, size: after.size, peaks };
  const note = state.unsigned ? undefined : checkpointOf(key, { ...log, ...next });
  const checkpoint = note && { signed: placeOf(tenant, after.size), note };
  if (log) await rows.logs.updateOne({ _id: tenant }, { $set: next }, { session });
  else await rows.logs.insertOne({ _id: tenant, ...next }, { session });
  for (const { _id, ...tile } of fillTiles(tenant, before.size, entries, last ?? undefined))
    if (_id === last?._id) await rows.tiles.updateOne({ _id }, { $set: tile }, { session });
    else await rows.tiles.insertOne({ _id, ...tile }, { session });
  await rows.audit.bulkWrite(
    found.map(({ _id }, i) => ({
      updateOne: {
        filter: { _id },
        update: {
          $unset: { unsealed: 1 },
          $set: { place: placeOf(tenant, before.size + i), ...(i === found.length - 1 && checkpoint) },
        },
      },
    })),
    { session },
  );
  return note;
};

export const sealEvents = async (
  { rows, transact, now }: StoreContext,
  tenant: string,
  key: SealKey,
  { holder, leaseMs }: { holder: string; leaseMs: number },
): Promise<{ sealed: number; held: boolean; note?: string }> =>
  transact(async (session) => {
    const log = await rows.logs.findOne({ _id: tenant }, { session });
    if (log && log.holder !== holder && log.until > now()) return { sealed: 0, held: true };
    const found = await rows.audit
      .find({ unsealed: ofTenant(tenant) }, { session })
      .sort({ unsealed: 1 })
      .limit(batch)
      .project<Unplaced>({ hash: 1, customer: 1 })
      .toArray();
    if (found.length === 0) return { sealed: 0, held: false };
    const size = (log?.size ?? 0) + found.length;
    const unsigned = !(await claimKey(rows, session, key, { tenant, size }));
    const epoch = (log?.epoch ?? 0) + (log?.holder === holder ? 0 : 1);
    const state = { holder, until: now() + leaseMs, epoch, unsigned };
    const note = await appendLeaves(rows, session, key, { tenant, log, found }, state);
    return { sealed: found.length, held: false, ...(note && { note }) };
  });

export const signTree = async (
  { rows, transact }: StoreContext,
  tenant: string,
  key: SealKey,
): Promise<string | undefined> =>
  transact(async (session) => {
    const log = await rows.logs.findOne({ _id: tenant }, { session });
    if (!log?.unsigned || !(await claimKey(rows, session, key, { tenant, size: log.size }))) return;
    const index = Math.floor((log.size - 1) / tileWidth);
    const tile = await rows.tiles.findOne({ _id: tileId(tenant, index) }, { session });
    const last = tile?.entries.at(-1);
    if (!last) throw new Error(`the log of ${tenant} has ${log.size} leaves and no last tile`);
    const note = checkpointOf(key, log);
    const written = await rows.audit.updateOne(
      { _id: last.id },
      { $set: { signed: placeOf(tenant, log.size), note } },
      { session },
    );
    if (written.matchedCount !== 1)
      throw new Error(`the last event of the log of ${tenant} is gone: ${last.id}`);
    await rows.logs.updateOne({ _id: tenant }, { $set: { unsigned: false } }, { session });
    return note;
  });

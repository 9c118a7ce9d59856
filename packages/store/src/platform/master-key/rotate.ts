/** Moves a store to a new master key while its services run. Every step can be repeated. */
import { setTimeout as wait } from 'node:timers/promises';
import { isRealVendor } from '@perennial/domain/platform/vendor/scratch';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { newestNumbers } from '../../desk/ticket/number.ts';
import { StoreNotUsable } from '../../set-up/not-usable.ts';
import { appendAudit } from '../audit/append.ts';
import { type Cause, entryOf } from '../audit/entry.ts';
import { wrapper } from '../secret/wrap.ts';
import { type AnchorLocation, keepSigningKeyCopy, rewrapDataKeyCopies } from './copies.ts';
import { type Rewrapped, rewrapStore } from './rewrap.ts';
import { isSameKey, type MasterKeyRing, masterKeyId } from './ring.ts';
import type { KeyHolderRow } from './row.ts';
import { followKeyState, readKeyState, retiredKeyBinding } from './state.ts';

export type RotationOptions = {
  /** Already checked against the store. Its first key is the new one. */
  ring: MasterKeyRing;
  anchors: AnchorLocation;
  by: Omit<Cause, 'tenant'>;
  reason: string;
  signal: AbortSignal;
  log: (line: string) => void;
  /** How long to wait for the running processes. Default 30 s. */
  waitMs?: number;
};

export type MasterKeyRotation = Rewrapped & { id: string; retired: string };

/** Processes report every 5 s. One that has been silent for this long has ended. */
const silentMs = 20_000;

const refuse = (message: string, remedy: string): StoreNotUsable =>
  new StoreNotUsable('masterKey', message, remedy);

const waitForProcesses = async (
  { rows }: StoreContext,
  { signal, waitMs = 30_000 }: RotationOptions,
  isReady: (holder: KeyHolderRow) => boolean,
  problem: string,
): Promise<void> => {
  const deadline = Date.now() + waitMs;
  for (;;) {
    const running = await rows.keyHolders
      .find({ $expr: { $gt: ['$seenAt', { $subtract: ['$$NOW', silentMs] }] } })
      .toArray();
    const behind = running.filter((holder) => !isReady(holder));
    if (behind.length === 0) return;
    if (Date.now() >= deadline)
      throw refuse(
        `${problem}: ${behind.map(({ host, pid }) => `process ${pid} on ${host}`).join(', ')}`,
        'restart them with PERENNIAL_MASTER_KEY=NEW,OLD, then run this command again',
      );
    await wait(250, undefined, { signal });
  }
};

/** Writes the change together with an event in every vendor's log. `write` returns false if another run came first. */
const withAuditEvents = async (
  { rows, transact, now }: StoreContext,
  { by, reason }: RotationOptions,
  { action, from, to }: { action: string; from: string; to: string },
  write: (session: Session) => Promise<boolean>,
): Promise<void> => {
  const tenants = (await rows.audit.distinct('tenant')).filter(isRealVendor);
  const changes = [{ path: '/id', old: from, new: to }];
  const noted = { type: 'master-key', id: 'store', action, at: now(), record: { id: to }, changes, reason };
  await transact(async (session) => {
    if (await write(session))
      await appendAudit(
        rows,
        session,
        tenants.map((tenant) => entryOf({ ...by, tenant }, noted)),
      );
  });
};

const begin = async (context: StoreContext, options: RotationOptions, to: string): Promise<void> => {
  const { ring, log } = options;
  const from = masterKeyId(ring.active);
  log(`Waiting until every running process has the master key ${to}`);
  await waitForProcesses(
    context,
    options,
    ({ keys }) => keys.includes(to),
    `These processes do not have the new master key ${to}`,
  );
  const { storeInfo } = context.rows;
  await withAuditEvents(
    context,
    options,
    { action: 'master-key.rotation-started', from, to },
    async (session) => {
      const state = (await storeInfo.findOne({ _id: 'store' }, { session }))?.masterKey;
      if (state?.id === to) return false;
      if (state && state.id !== from)
        throw refuse(`Another rotation, to the master key ${state.id}, has started`, 'let that one finish');
      const masterKey = { id: to, previous: from, retired: state?.retired ?? [] };
      await storeInfo.updateOne(
        { _id: 'store' },
        { $set: { masterKey }, $unset: { keyCheck: 1 } },
        { session },
      );
      return true;
    },
  );
};

const finish = async (
  context: StoreContext,
  options: RotationOptions,
  previous: Uint8Array,
): Promise<void> => {
  const { rows, now } = context;
  const { wrap, unwrap } = wrapper(options.ring);
  const [from, to] = [masterKeyId(previous), masterKeyId(options.ring.active)];
  const tickets = await newestNumbers(rows);
  await withAuditEvents(context, options, { action: 'master-key.rotated', from, to }, async (session) => {
    const state = (await rows.storeInfo.findOne({ _id: 'store' }, { session }))?.masterKey;
    if (state?.previous !== from) return false;
    const retired = state.retired.map((one) => {
      const binding = retiredKeyBinding(one.id);
      return { ...one, wrapped: wrap(binding, unwrap(binding, one.wrapped)) };
    });
    retired.push({ id: from, retiredAt: now(), wrapped: wrap(retiredKeyBinding(from), previous), tickets });
    await rows.storeInfo.updateOne(
      { _id: 'store' },
      { $set: { masterKey: { id: to, retired } } },
      { session },
    );
    return true;
  });
};

/** @throws StoreNotUsable unless the ring's first key is new, or is the one of the latest rotation. */
const newKeyOf = ({ keys, active, previous, retired }: MasterKeyRing): Uint8Array => {
  const [first, ...others] = keys;
  const isRetired = (key: Uint8Array): boolean => retired.some((one) => isSameKey(one.key, key));
  const remedy =
    'create a key with `openssl rand -base64 32`, restart every process with PERENNIAL_MASTER_KEY=NEW,OLD, and run this command with the same value';
  if (!first || others.length === 0) throw refuse('PERENNIAL_MASTER_KEY has no new key', remedy);
  if (previous && !isSameKey(first, active))
    throw refuse(
      `The rotation to the master key ${masterKeyId(active)} has not finished`,
      'put that key first in PERENNIAL_MASTER_KEY, and run this command again',
    );
  if (isRetired(first) || (!previous && isSameKey(first, active) && !others.every(isRetired)))
    throw refuse(`The first key of PERENNIAL_MASTER_KEY, ${masterKeyId(first)}, is not new`, remedy);
  return first;
};

export const rotateMasterKey = async (
  context: StoreContext,
  options: RotationOptions,
): Promise<MasterKeyRotation> => {
  const { ring, anchors, log, signal } = options;
  const id = masterKeyId(newKeyOf(ring));
  if (masterKeyId(ring.active) !== id) await begin(context, options, id);
  await followKeyState(context, ring);
  log(`Waiting until every running process encrypts with the master key ${id}`);
  await waitForProcesses(
    context,
    options,
    ({ encryptsWith }) => encryptsWith === id,
    'These processes still encrypt with the old master key',
  );

  log('Re-encrypting the stored keys and secrets');
  // Retired keys recover a value that a frozen process wrote after an earlier rotation.
  const all = { ...ring, keys: [...ring.keys, ...ring.retired.map(({ key }) => key)] };
  let count = 0;
  let pass: Rewrapped;
  do {
    signal.throwIfAborted();
    pass = await rewrapStore(context.rows, all);
    count += pass.count;
  } while (pass.count > 0);

  log('Re-encrypting the key copies in the audit anchors');
  await rewrapDataKeyCopies(anchors, all);
  for await (const row of context.rows.sealKeys.find({ rotations: { $exists: true } }))
    await keepSigningKeyCopy(anchors, row);

  log('Retiring the old master key');
  if (ring.previous) await finish(context, options, ring.previous);
  await followKeyState(context, ring);
  const retired = (await readKeyState(context))?.retired.at(-1)?.id ?? '';
  return { id, retired, count, unreadable: pass.unreadable };
};

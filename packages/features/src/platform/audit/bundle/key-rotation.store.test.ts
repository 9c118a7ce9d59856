/** A log whose signing key was rotated twice, judged online and by both offline verifiers. */
import { randomBytes } from 'node:crypto';
import { checkpointText } from '@perennial/domain/platform/audit/checkpoint';
import { verifierText } from '@perennial/domain/platform/audit/note';
import { systemActor } from '@perennial/domain/scope/rules';
import { createLogger } from '@perennial/service-kit/logger';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { rotateSealKey } from '@perennial/store/platform/audit/seal-key';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openStore } from '../../../open-store.ts';
import { sealOnce } from '../actions/sealer.ts';
import { storedSource } from './stored-source.ts';
import { ours, pythons } from './testing/judges.ts';
import { bundleFiles } from './write.ts';

const [master, uri, tenant] = [randomBytes(32), freshDatabase(), 'huaxin'];
const scope = { tenant, actor: systemActor, requestId: 'test' };
const store = openStore({ uri, masterKey: master });
const { seals } = store;
const [keys, notes] = [[], []];

const withContext = (work) => withClient(uri, (client) => work(contextOf(client)));
const write = () => store.secrets.put(scope, { name: 'erp', value: 'x', reason: 'test' });
const grow = async () => {
  await write();
  while ((await sealOnce({ seals, master, logger: createLogger('intake', 'silent') }, 'test')) > 0);
  keys.push(await seals.key(tenant, master));
  notes.push(await seals.checkpoint(tenant));
};
const signedBy = (key, note) => key.sign(note.slice(0, note.indexOf('\n\n') + 1));
const trusting = (key) => ({ key: verifierText(key.verifier) });

/** Both verifiers must agree. */
const offline = async (trusted, change = () => ({})) => {
  const source = await storedSource(seals, tenant, keys[2]);
  const wish = {
    period: { name: 'all', from: '', to: '' },
    leaves: { from: 0, to: source.size },
    readable: [],
  };
  const files = new Map(
    await Array.fromAsync(bundleFiles({ ...source, ...change(source) }, wish), ({ path, bytes }) => [
      path,
      bytes,
    ]),
  );
  const verdict = ours(files, trusted);
  expect(await pythons(files, trusted)).toEqual(verdict);
  return verdict.said;
};

beforeAll(async () => {
  await store.ensureIndexes();
  await grow();
  // A restore that lost a longer log, proven by the first key.
  const checkpoint = keys[0].sign(
    checkpointText({ origin: `perennial/${tenant}`, size: 90, root: randomBytes(32) }),
  );
  await seals.acknowledgeRestore(scope, keys[0], { checkpoint, reason: 'test' });
  for (const rotation of ['first', 'second']) {
    await withContext((context) => rotateSealKey(context, scope, master, { rotation, reason: 'test' }));
    await grow();
  }
});
afterAll(() => store.close());

test.each([0, 1, 2])(
  'a reader who kept key %i and a checkpoint of its time verifies the log',
  async (index) => {
    expect(await seals.verify(tenant, keys[2], notes[index])).not.toHaveProperty('bad');
    expect(await offline({ ...trusting(keys[index]), checkpoint: notes[index] })).toMatch(/^verified/);
  },
);

test.each([0, 1])('retired key %i does not verify a later checkpoint', async (index) => {
  const later = notes[index + 1];
  const forged = signedBy(keys[index], later);
  const swapped = ({ checkpoints }) => ({
    checkpoints: checkpoints.map((note) => (note === later ? forged : note)),
  });
  expect(await offline(trusting(keys[0]), swapped)).toMatch(/checkpoint \d: it is not signed by the key/);
  expect(await offline({ checkpoint: forged })).toContain('kept before: it is not signed by the key');
  expect((await seals.verify(tenant, keys[2], forged)).bad?.why).toContain('signature');
  const replace = (from, note) =>
    withContext(({ rows }) => rows.audit.updateOne({ note: from }, { $set: { note } }));
  await replace(later, forged);
  const { bad } = await seals.verify(tenant, keys[2]);
  await replace(forged, later);
  expect(bad?.why).toContain('signature');
});

test('a bundle is refused if a retired key signed it, or if its chain of keys was changed', async () => {
  const [first, second] = keys[2].rotations;
  const withKey = (over) => () => ({ key: { ...keys[2], ...over } });
  expect(await offline({}, withKey({ sign: keys[1].sign }))).toContain('bundle.note: it is not signed');
  expect(await offline(trusting(keys[2]), withKey(keys[1]))).toContain('not the key you trust');
  expect(await offline(trusting(keys[0]), withKey({ rotations: [second] }))).toContain(
    'not the key you trust',
  );
  const changed = [
    first.replace(/size \d+/, 'size 999'),
    signedBy(keys[0], first),
    signedBy(keys[1], first),
    second,
  ];
  for (const note of changed)
    expect(await offline({}, withKey({ rotations: [note, second] }))).toContain('not a signed chain');
});

test('a sealer that still holds a retired key signs nothing', async () => {
  await write();
  expect(await seals.seal(tenant, keys[1], { holder: 'test', leaseMs: 1 })).not.toHaveProperty('note');
  expect(await seals.sign(tenant, keys[1])).toBeUndefined();
  expect(await seals.sign(tenant, keys[2])).toBeDefined();
});

test('putting a retired public key back into the store is detected', async () => {
  await seals.key('other', master);
  const publicKey = Buffer.from(keys[0].verifier.key).toString('base64');
  await withContext(({ rows }) => rows.sealKeys.updateOne({ _id: 'other' }, { $set: { publicKey } }));
  await expect(seals.key('other', master)).rejects.toThrow('were altered');
});

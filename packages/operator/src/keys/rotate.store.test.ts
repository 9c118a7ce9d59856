import { randomBytes } from 'node:crypto';
import { readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { replyToken, ticketOfToken } from '@perennial/channels/email/trace';
import { poll } from '@perennial/service-kit/poll';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { raiseCounter } from '@perennial/store/desk/ticket/number';
import { fileAnchors } from '@perennial/store/platform/audit/anchors';
import { sharedAnchors } from '@perennial/store/platform/audit/shared-anchors';
import { masterKeyId, masterKeyRing, ticketByAnyKey } from '@perennial/store/platform/master-key/ring';
import { rotateStoreKeys } from '@perennial/store/platform/master-key/rotate-keys';
import { bareDatabase } from '@perennial/testkit/stack/fresh';
import { expect, onTestFinished, test } from 'vitest';
import { backup } from '../backup/backup.ts';
import { restore } from '../backup/restore.ts';
import { checkSealing } from '../doctor/running.ts';
import { locateTarget } from '../target.ts';
import { rotateKeys } from './rotate.ts';
import { anInstallation, countOpenedBy, scope, tenant } from './testing/installation.ts';

const actions = async (store, stream) =>
  (await store.audit.stream(scope, stream, { limit: 20 })).items.map(({ action }) => action);
const withRows = (uri, work) => withClient(uri, (client) => work(contextOf(client).rows));
const withKeys = (options, ...keys) => ({
  ...options,
  env: { ...options.env, PERENNIAL_MASTER_KEY: keys.map((key) => key.toString('base64')).join(',') },
});
const stopAt = (step) => (line) => {
  if (line.includes(step)) throw new Error('interrupted');
};

test('interrupted at every step beside a service that writes, it ends with nothing that the old key opens', async () => {
  const { uri, anchors, old, store, options, folderKey, open, seal, readAll } = await anInstallation();
  const before = await readAll(store);
  expect(await countOpenedBy(old, uri, anchors)).toBe(11);
  const errors = [];
  let written = 0;
  await store.followMasterKey();
  const service = poll({
    work: async () => {
      await store.followMasterKey();
      written += 1;
      await store.secrets.put(scope, { name: 'busy', value: `${written}`, reason: 'load' });
      await seal();
      expect(await readAll(store)).toEqual(before);
      return false;
    },
    intervalMs: 50,
    onError: (error) => errors.push(error),
  });
  onTestFinished(service.stop);
  for (const step of [
    'process has',
    'process encrypts',
    'stored keys',
    'key copies',
    'Retiring',
    'signing key',
    'key file',
  ])
    await expect(rotateKeys({ ...options, log: stopAt(step) })).rejects.toThrow('interrupted');
  const result = await rotateKeys(options);
  await service.stop();
  expect(errors).toEqual([]);

  expect(result.masterKey).toMatchObject({
    id: masterKeyId(folderKey()),
    retired: masterKeyId(old),
    unreadable: [],
  });
  expect(readFileSync(result.files.retired, 'utf8')).toBe(old.toString('base64'));
  expect(await countOpenedBy(old, uri, anchors)).toBe(0);
  await expect(open(old).checkSetUp()).rejects.toThrow(`needs the key ${result.masterKey.id}`);
  const restarted = open(folderKey());
  expect(await readAll(restarted)).toEqual(before);
  expect(await restarted.secrets.read(tenant, 'busy')).toBe(`${written}`);
  expect(await actions(restarted, 'master-key/store')).toEqual([
    'master-key.rotation-started',
    'master-key.rotated',
  ]);
  expect(await actions(restarted, `sealing-key/${tenant}`)).toEqual([
    'sealing-key.created',
    'sealing-key.rotated',
  ]);
  expect(
    await restarted.seals.verify(tenant, await restarted.seals.key(tenant, folderKey())),
  ).not.toHaveProperty('bad');
}, 120_000);

test('with keys from the environment, it refuses until the new key comes first and every process has it', async () => {
  const { uri, anchors, old, store, options: local, open } = await anInstallation();
  const shared = bareDatabase();
  const options = { ...local, env: { ...local.env, AUDIT_ANCHORS_URI: shared } };
  const outside = sharedAnchors(shared, uri);
  outside.mirror.keepKey(await withRows(uri, (rows) => rows.dataKeys.findOne()));
  await outside.sync().finally(outside.close);
  const [second, third] = [randomBytes(32), randomBytes(32)];
  await expect(rotateKeys(withKeys(options, old))).rejects.toThrow('has no new key');
  await expect(rotateKeys(withKeys(options, old, second))).rejects.toThrow('is not new');
  await expect(rotateKeys(withKeys(options, third, second))).rejects.toThrow('is not the key');
  await store.followMasterKey();
  const impatient = { ...options, ring: masterKeyRing([second, old]), anchors: {}, by: scope, waitMs: 0 };
  await expect(rotateStoreKeys(uri, impatient)).rejects.toThrow(`process ${process.pid} on`);
  expect(await actions(store, 'master-key/store')).toEqual([]);

  await withRows(uri, async (rows) => {
    await rows.keyHolders.updateMany({}, { $set: { seenAt: new Date(0) } });
    await rows.secrets.updateMany({}, { $set: { wrapped: 'damaged' } });
    await raiseCounter(rows, { tenant, kind: 'ticket', number: 1_005 });
  });
  await expect(rotateKeys({ ...withKeys(options, second, old), log: stopAt('stored keys') })).rejects.toThrow(
    'interrupted',
  );
  await expect(store.followMasterKey()).rejects.toHaveProperty('kind', 'masterKey');
  await expect(open(second).checkSetUp()).rejects.toThrow('until `perennial rotate-keys` has finished');
  await expect(rotateKeys(withKeys(options, third, second, old))).rejects.toThrow('has not finished');
  expect((await rotateKeys(withKeys(options, second, old))).masterKey.unreadable).toEqual([
    `secret ${tenant}/erp`,
  ]);
  expect(await countOpenedBy(old, shared, anchors)).toBe(0);
  await expect(rotateKeys(withKeys(options, old, second))).rejects.toThrow('is not new');
  await rotateKeys({ ...withKeys(options, third, second), only: 'master' });
  expect([await countOpenedBy(second, shared, anchors), await countOpenedBy(third, shared, anchors)]).toEqual(
    [0, 4],
  );

  // Tokens in mails that were sent two rotations ago.
  const ring = masterKeyRing([third]);
  await open(ring).checkSetUp();
  const ticketOf = (made, no) =>
    ticketByAnyKey(ring, tenant, (key) => ticketOfToken(key, tenant, replyToken(made, tenant, no)));
  expect([ticketOf(old, 'T-1005'), ticketOf(old, 'T-1006'), ticketOf(third, 'T-1006')]).toEqual([
    'T-1005',
    undefined,
    'T-1006',
  ]);
}, 120_000);

test.each(['the rotated store', 'an empty store'])(
  'a backup from before the rotation is restored over %s',
  async (over) => {
    const {
      dir,
      uri: first,
      anchors,
      old,
      store,
      options: before,
      folderKey,
      open,
      seal,
      readAll,
    } = await anInstallation();
    const values = await readAll(store);
    await store.dataKeys.active('_house');
    await seal();
    const { file } = await backup(before);
    const { files } = await rotateKeys(before);
    const current = folderKey();
    await seal(open(current), current);

    const uri = over === 'an empty store' ? bareDatabase() : first;
    const options = { ...before, file, env: { ...before.env, MONGODB_URI: uri } };
    renameSync(files.retired, join(dir, 'in-the-safe'));
    await expect(restore(options)).rejects.toHaveProperty(
      'remedy',
      expect.stringContaining(masterKeyId(old)),
    );
    renameSync(join(dir, 'in-the-safe'), files.retired);
    const { warnings, auditBehind } = await restore(options);
    expect(auditBehind).toEqual([tenant]);
    expect(await checkSealing(uri, locateTarget(options).masterKey, { folder: anchors })).toMatchObject({
      status: 'failed',
      remedy: expect.stringContaining('perennial audit restored'),
    });
    expect(warnings).toEqual(uri === first ? [] : [expect.stringContaining('rotate-keys')]);
    expect((await rotateKeys({ ...options, only: uri === first ? 'signing' : undefined })).skipped).toEqual([
      tenant,
    ]);

    expect(folderKey()).toEqual(current);
    expect(await countOpenedBy(old, uri, anchors)).toBe(0);
    const restored = open(current, uri);
    await restored.checkSetUp();
    expect(await readAll(restored)).toEqual(values);
    const checkpoint = await fileAnchors(anchors).newest(tenant);
    await restored.seals.acknowledgeRestore(scope, await restored.seals.key(tenant, current), {
      checkpoint,
      reason: 'drill',
    });
    expect((await rotateKeys({ ...options, only: 'signing' })).signingKeys).toHaveLength(1);
    await seal(restored, current);
    const finding = await restored.seals.verify(
      tenant,
      await restored.seals.key(tenant, current),
      checkpoint,
    );
    expect([finding.bad, finding.lostWith?.number]).toEqual([undefined, 1]);
  },
  120_000,
);

/** A data folder with an external store that holds every kind of wrapped value. */
import { createDecipheriv } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { masterKeyOf } from '@perennial/devstack/master-key';
import { webhookRow } from '@perennial/domain/customers/register/schema';
import { emailGatewayKind } from '@perennial/domain/desk/channel/kinds/email';
import { openStore } from '@perennial/features/open-store';
import { sealOnce } from '@perennial/features/platform/audit/actions/sealer';
import { createLogger } from '@perennial/service-kit/logger';
import { withClient } from '@perennial/store/core/bulk-client';
import { fileAnchors } from '@perennial/store/platform/audit/anchors';
import { serviceKeyRing } from '@perennial/store/platform/master-key/file';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { onTestFinished } from 'vitest';
import { operatorScope } from '../../vendor/with-store.ts';

export const tenant = 'huaxin';
export const scope = operatorScope(tenant);

export const anInstallation = async () => {
  const [dir, uri] = [mkdtempSync(join(tmpdir(), 'perennial-keys-')), freshDatabase()];
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const anchors = join(dir, 'anchors');
  const folderKey = (): Buffer => Buffer.from(masterKeyOf(dir), 'base64');
  const open = (masterKey, at = uri) => {
    const opened = openStore({ uri: at, masterKey, numbers: { anchors } });
    onTestFinished(() => opened.close());
    return opened;
  };
  const old = folderKey();
  const master = serviceKeyRing({
    PERENNIAL_MASTER_KEY: [old],
    PERENNIAL_MASTER_KEY_FILE: join(dir, 'master-key'),
  });
  const store = open(master);
  await store.ensureIndexes();
  await store.checkSetUp();
  await store.dataKeys.active(tenant);
  await store.secrets.put(scope, { name: 'erp', value: 'postgres://erp', reason: undefined });
  await store.agents.register(scope, { id: 'agent', site: 'plant', customer: 'kangda' });
  const settings = emailGatewayKind.settings.parse({ address: 'desk@huaxin.example' });
  await store.channels.put(
    scope,
    { id: 'mail', kind: 'email-gateway', name: 'Mail', enabled: true, settings, credentials: {} },
    'test',
  );
  await store.registers.put(
    scope,
    'webhooks',
    [webhookRow.parse({ id: 'hook', url: 'https://erp.example/hook' })],
    undefined,
  );
  await store.webhooks.rotate(scope, 'hook', { reason: 'test', overlapMs: 3_600_000 });
  await store.migrationJobs.put(scope, { id: 'job', question: { kind: 'profile' } });
  await store.migrationJobs.answer(tenant, 'job', { ok: {} });
  const seal = async (on = store, key = master): Promise<void> => {
    const deps = {
      seals: on.seals,
      master: key,
      anchors: fileAnchors(anchors),
      logger: createLogger('intake', 'silent'),
    };
    while ((await sealOnce(deps, 'test')) > 0);
  };
  await seal();
  const env = { MONGODB_URI: uri, AUDIT_ANCHORS: anchors };
  const options = {
    data: dir,
    cwd: dir,
    env,
    reason: 'yearly',
    log: () => {},
    signal: new AbortController().signal,
  };

  /** Every value, decrypted by the repository that owns it. */
  const readAll = async (from) => ({
    dataKey: await from.dataKeys.find(`${tenant}.1`),
    secret: await from.secrets.read(tenant, 'erp'),
    agent: (await from.agents.find(tenant, 'agent')).sign('text'),
    channel: await from.channels.open({ tenant, id: 'mail' }),
    webhook: await from.webhooks.target(tenant, 'hook'),
    job: await from.migrationJobs.read(tenant, 'job'),
  });
  return { dir, uri, anchors, old, master, store, options, folderKey, open, seal, readAll };
};

/** Counts the strings of any collection and anchor file that the key decrypts. Shares no code with the rotation. */
export const countOpenedBy = async (key: Uint8Array, uri: string, anchors: string): Promise<number> => {
  const stored = await withClient(uri, async (client) =>
    Promise.all((await client.db().collections()).map((one) => one.find().toArray())),
  );
  const copies = readdirSync(anchors, { recursive: true })
    .filter((name) => name.endsWith('.json'))
    .map((name) => JSON.parse(readFileSync(join(anchors, name), 'utf8')));
  const opens = (text: string, binding: string[]): boolean => {
    const bytes = Buffer.from(text, 'base64');
    const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, 12));
    decipher.setAAD(Buffer.from(JSON.stringify(['wrapped', 2, ...binding]))).setAuthTag(bytes.subarray(-16));
    decipher.update(bytes.subarray(12, -16));
    try {
      return decipher.final().length === 0;
    } catch {
      return false;
    }
  };
  return [...stored.flat(), ...copies].flatMap((row) => {
    const bindings = [
      ['key-check', '', 'store'],
      ['data-key', row.tenant, row._id],
      ['data-key', row.key?.tenant, row.key?._id],
      ['signing-key', row.tenant, 'log'],
      ['secret', row.tenant, row.name],
      ['agent-key', row.tenant, 'agent'],
      ['channel', row.tenant, 'mail'],
      ['webhook-secret', row.tenant, 'hook'],
      ['migration-job', row.tenant, `${row._id}/question`],
      ['migration-job', row.tenant, `${row._id}/answer`],
    ];
    const texts = JSON.stringify(row).match(/(?<=")(?![\da-f]{64}")[A-Za-z0-9+/]{38,}=*(?=")/g) ?? [];
    return texts.filter((text) => bindings.some((binding) => opens(text, binding)));
  }).length;
};

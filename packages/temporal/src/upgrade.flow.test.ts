import type { SiteCommand } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { commandSite, commandUpgrade } from './command-upgrade.ts';
import { connectTemporal, type Temporal } from './connect.ts';
import { startUpgrade } from './start-upgrade.ts';

let temporal: Temporal;
beforeAll(async () => {
  temporal = await connectTemporal(temporalAddress());
});
afterAll(() => temporal.connection.close());

const head = {
  id: 'c:1',
  actor: { id: 'ann', kind: 'person', role: 'lead' },
  receivedAt: 0,
  requestId: 'r',
} as const;

test('an upgrade started twice runs once, and Temporal UI can say what it is', async () => {
  const { record } = anUpgrade({ tenant: freshName('north') });
  const start = { record, taskQueue: freshName('nobody-polls'), link: 'http://intake/v1/upgrades/U-1001' };
  const runOf = async () => {
    await startUpgrade(temporal.client, start);
    return temporal.client.workflow.getHandle(record.workflow.id).describe();
  };
  const first = await runOf();
  expect((await runOf()).runId).toBe(first.runId);
  expect(await first.staticSummary()).toContain('U-1001 · 多个客户 · erp-1.1');
  expect(first.searchAttributes).toMatchObject({ Kind: ['upgrade'], Release: ['erp@1.1.0'] });
});

test('an upgrade that has ended, or never was, takes no command', async () => {
  const id = `upgrade/${freshName('north')}/U-1`;
  await expect(
    commandUpgrade(temporal.client, id, { ...head, name: 'pause', body: { reason: 'r' } }),
  ).rejects.toMatchObject({ code: 'upgrade.refused', details: { errors: [{ code: 'state.over' }] } });
});

test('a command to a site starts its workflow where none runs', async () => {
  const tenant = freshName('north');
  const workflow = { id: `site-upgrade/${tenant}/U-1/acme` };
  const record = { tenant, upgrade: 'U-1', site: 'acme', wave: 2, customer: 'acme', workflow };
  const command: SiteCommand = { ...head, name: 'retry', body: {} };
  const site = { record, isFree: true, taskQueue: freshName('nobody-polls') };
  await expect(commandSite(temporal.client, site, command, 300)).rejects.toMatchObject({
    code: 'flow.unavailable',
  });
  const { type, status } = await temporal.client.workflow.getHandle(workflow.id).describe();
  expect([type, status.name]).toEqual(['site-upgrade', 'RUNNING']);
});

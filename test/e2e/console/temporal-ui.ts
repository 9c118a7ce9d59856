import { personOf } from '@perennial/devstack/demo/people';
import { expect } from 'vitest';
import { temporalUiText } from '../browser/temporal-ui.ts';
import { eventually, type World } from './world.ts';

/** Fills an upgrade's history to its limit with harmless signals. */
const forceContinueAsNew = async ({ aside }: World, workflowId: string): Promise<void> => {
  const handle = aside.temporal.client.workflow.getHandle(workflowId);
  const { runId } = await handle.describe();
  await Promise.all(Array.from({ length: 400 }, () => handle.signal('reflush')));
  await eventually(async () => expect((await handle.describe()).runId).not.toBe(runId));
};

/** The project manager follows the console's link to an upgrade that waits for approval and has continued as new. */
export const readAsProjectManager = async (world: World, no: string): Promise<void> => {
  const { visits, aside, scope } = world;
  await forceContinueAsNew(world, `upgrade/${scope.tenant}/${no}`);
  const customer = await aside.store.registers.get(scope, 'customers', 'acme');
  await visits.become('project-manager');
  const console = await visits.open(`/upgrades/${no}`);
  const link = await console.getByRole('link', { name: 'View in Temporal UI' }).getAttribute('href');
  // In a tab of its own: the console's page is watched for script errors, and Temporal UI's are not ours.
  const page = await console.context().newPage();
  // The link itself leads to the summary, so it needs no proxy in front of Temporal UI.
  const redirected = (await page.goto(link ?? ''))?.request().redirectedFrom();
  expect(redirected?.url()).toBe(link);
  await eventually(async () => {
    const text = await temporalUiText(page);
    // As the summary, and as the heading of the current details.
    expect(text.split(`${no} · ${customer?.name} · `)).toHaveLength(3);
    expect(text).toMatch(
      /升级至.*停机站点：无.*须由质量负责人.*客户负责人签署：截止.*下一步.*状态：进行中.*阶段：审批，开始于 [\d :-]+ \(UTC\+08:00\)/s,
    );
    expect(text).toContain(`${no}.plan.1：待签署`);
    expect(text).not.toMatch(/No summary available|Encrypted/);
  });
  const summary = page.frames().map((frame) => frame.getByRole('link', { name: '待处理的升级' }));
  const [waiting] = (await Promise.all(summary.map((one) => one.all()))).flat();
  await page.goto(new URL((await waiting?.getAttribute('href')) ?? '', page.url()).href);
  await page.getByRole('link', { name: `upgrade/${scope.tenant}/${no}` }).waitFor();
  await page.close();
  const { items } = await aside.store.audit.stream(scope, `codec/${personOf['project-manager']}`, {
    limit: 1,
  });
  expect(items).toMatchObject([{ action: 'codec.decoded' }]);
};

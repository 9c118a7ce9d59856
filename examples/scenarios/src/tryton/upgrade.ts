/** The upgrade of three sites, and the late rollback of one. */
import { say } from '@perennial/legacy-erp/demo/program';
import { z } from 'zod';
import { follow } from '../demo/run.ts';
import { confirm } from './confirm.ts';
import { newVersion } from './install.ts';
import { exampleFile } from './run.ts';
import { perennial } from './vendor.ts';
import { moreWrites, signedBy, until } from './wait.ts';
import type { World } from './world.ts';
import { runningVersion } from './writer.ts';

const onlyUpgrade = z.object({ items: z.tuple([z.object({ no: z.string() })]) });

const siteUpgrade = z.object({
  state: z.string(),
  blockers: z.array(z.object({ reason: z.string() })),
  heldRollback: z.object({ approval: z.string().optional() }).optional(),
});

/** Returns the upgrade's number. */
export const upgradeAll = async ({ people: { engineer, qa, owner } }: World): Promise<string> => {
  await perennial(engineer, 'release', 'add', exampleFile('release.yaml'));
  await perennial(engineer, 'upgrade', 'start', exampleFile('plan.yaml'));
  const [{ no }] = (await engineer.call('GET', '/v1/upgrades', onlyUpgrade)).items;
  await follow(engineer, { 'QA': qa, 'the customer’s owner': owner }, no, {
    say,
    until: Date.now() + 30 * 60_000,
  });
  return no;
};

export const rollBackLate = async (
  { people: { engineer, lead, owner }, suzhou }: World,
  no: string,
): Promise<void> => {
  const read = () => engineer.call('GET', `/v1/upgrades/${no}/sites/${suzhou.id}`, siteUpgrade);
  await moreWrites(suzhou, 10);
  await perennial(engineer, 'upgrade', 'rollback', no, '--site', suzhou.id, '--reason', '标签打印错误');
  const approval = await until('the rollback to be held', async () => (await read()).heldRollback?.approval);
  await perennial(engineer, 'upgrade', 'show', no, '--site', suzhou.id);
  await signedBy(approval, lead);
  await moreWrites(suzhou, 6);
  confirm(
    `with one of two signatures, the users of ${suzhou.id} still write; version`,
    newVersion,
    await runningVersion(suzhou),
  );
  await signedBy(approval, owner);
  await until('the rollback', async () => {
    const { state, blockers, heldRollback } = await read();
    if (blockers[0] && !heldRollback) throw new Error(`The rollback is blocked: ${blockers[0].reason}`);
    return state === 'rolled-back';
  });
  await moreWrites(suzhou, 2);
};

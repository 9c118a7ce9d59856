/** Two drills and a health check, with their reports. */
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Refused } from '@perennial/legacy-erp/demo/http';
import { say } from '@perennial/legacy-erp/demo/program';
import { z } from 'zod';
import { anything, signWhenThere, siteId, sitePath, until, type World } from './world.ts';

const approval = z.object({ no: z.string(), state: z.string() });
const drill = z.object({
  no: z.string(),
  state: z.string(),
  approval: approval.optional(),
  result: z.object({ rpoMs: z.number().optional(), rtoMs: z.number().optional() }).optional(),
  steps: z.array(z.object({ phase: z.string(), outcome: z.string().optional() })),
  ticket: z.string().optional(),
  endedAt: z.string().optional(),
});
const check = z.object({
  no: z.string(),
  approval: z.string().optional(),
  signature: z.object({ name: z.string() }).optional(),
  counts: z.object({ passed: z.number(), failed: z.number(), inconclusive: z.number() }),
});

const savePdf = async (
  { ready, lead }: World,
  kind: string,
  no: string,
  lang: string,
  folder: string,
): Promise<string> => {
  const response = await fetch(`${ready.reporting}/exports/${kind}.pdf?no=${no}&lang=${lang}`, {
    headers: { Authorization: `Bearer ${lead.token}` },
  });
  if (!response.ok) throw new Refused(response.status, await response.text());
  const file = join(folder, `${no}-${lang}.pdf`);
  await writeFile(file, new Uint8Array(await response.arrayBuffer()));
  return file;
};

const runDrill = async ({ engineer, owner }: World): Promise<z.output<typeof drill>> => {
  const { no } = await engineer.call('POST', `${sitePath}/drills`, drill, {});
  const read = () => engineer.call('GET', `/v1/drills/${no}`, drill);
  await signWhenThere(owner, await until(`the approval of ${no}`, async () => (await read()).approval?.no));
  return until(`the end of ${no}`, () => read().then((found) => found.endedAt !== undefined && found));
};

export const drills = async (world: World, folder: string): Promise<void> => {
  const { lead, owner, backups } = world;
  await lead.call('PUT', `${sitePath}/backup-policy`, anything, backups.policy);
  await lead.call('POST', `${sitePath}/backups`, anything, z.array(anything).parse(await backups.info()));
  const set = await lead.call('POST', `${sitePath}/check-sets`, z.object({ no: z.string(), approval }));
  await signWhenThere(owner, set.approval.no);
  say(`the customer has signed ${set.no}, the scripts that may run at the site`);

  await backups.beat();
  await backups.archive();
  const { no, state, result } = await runDrill(world);
  assert.equal(state, 'passed', `${no} must pass`);
  say(
    `${no} restored the backup and passed: RPO ${result?.rpoMs} ms, RTO ${result?.rtoMs} ms; ${await savePdf(world, 'drill', no, 'en', folder)}`,
  );

  await backups.damage();
  const second = await runDrill(world);
  assert.equal(second.state, 'failed', `${second.no} must fail on a damaged backup`);
  say(
    `${second.no} failed at "${second.steps.find(({ outcome }) => outcome === 'failed')?.phase}", because the backup was damaged`,
  );
};

export const healthCheck = async (world: World, folder: string): Promise<void> => {
  const { engineer } = world;
  const { no } = await engineer.call('POST', '/v1/health-checks', check, {
    contract: 'acme-service',
    sites: [siteId],
  });
  const read = () => engineer.call('GET', `/v1/health-checks/${no}`, check);
  await signWhenThere(engineer, await until(`the results of ${no}`, async () => (await read()).approval));
  const { counts, signature } = await until(`the signature of ${no}`, () =>
    read().then((found) => found.signature && found),
  );
  say(
    `${no}: ${counts.passed} passed, ${counts.failed} failed, ${counts.inconclusive} inconclusive; signed by ${signature?.name}`,
  );
  for (const lang of ['zh-CN', 'en']) say(`  ${await savePdf(world, 'health-check', no, lang, folder)}`);
};

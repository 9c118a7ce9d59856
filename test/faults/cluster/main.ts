/** `npm run test:cluster -- [--kills N] [--seed N] [--only TEXT] [--rounds N]`. Exits with 1 if anything is violated. */
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { StartFailure } from '@perennial/devstack/process/await-ready';
import { seeded } from '@perennial/testkit/random';
import { createNetwork } from '@perennial/testkit/stack/network';
import { startReceiver } from '../receiver.ts';
import { responseMs, seedForFaults } from '../seed.ts';
import { check } from './check.ts';
import { collectEvidence } from './evidence.ts';
import { firstCommandAfter, killAtRandom, type Scene, scenarios, untilReady } from './faults.ts';
import { startLoad } from './load.ts';
import { startCluster } from './start.ts';

const say = (line: string): void => void process.stdout.write(`${line}\n`);
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

const maxResumeMs = 5_000;
/** Half of the minute for which MongoDB would keep a dead process's locks. */
const maxLockMs = 30_000;

const { values } = parseArgs({
  options: {
    kills: { type: 'string', default: '20' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
    rounds: { type: 'string', default: '1' },
  },
});
const [kills, seed, rounds] = [Number(values.kills), Number(values.seed), Number(values.rounds)];
if (![kills, seed, rounds].every((n) => Number.isInteger(n) && n >= 0 && n <= 1_000)) {
  say('--kills, --seed and --rounds must be whole numbers from 0 to 1000');
  process.exit(2);
}

let faultsInjected = 0;

const longestWaitSince = ({ load }: Scene, instant: number): number =>
  load.acks.reduce((most, ack) => Math.max(most, ack.ackedAt - Math.max(ack.sentAt, instant)), 0);

const recover = async ({ cluster, load }: Scene): Promise<void> => {
  await untilReady(cluster);
  await firstCommandAfter(load, Date.now());
  await load.caughtUp();
};

/** Returns the missed limits. */
const runScenarios = async (scene: Scene): Promise<string[]> => {
  const missed: string[] = [];
  for (const [name, fault] of Object.entries(scenarios).filter(([one]) => one.includes(values.only))) {
    // A client sends its next command at once, so the fault meets one that is under way.
    await firstCommandAfter(scene.load, Date.now());
    const began = Date.now();
    const electedAt = await fault(scene);
    faultsInjected += 1;
    await recover(scene);
    const longest = longestWaitSince(scene, began);
    const figures = [`longest wait ${seconds(longest)}`];
    if (/worker|intake|notification/.test(name) && longest > maxLockMs) missed.push(`${name}: ${figures[0]}`);
    if (electedAt) {
      const resumed = (await firstCommandAfter(scene.load, electedAt)) - electedAt;
      figures.push(`commands resumed ${seconds(resumed)} after the election`);
      figures.push(`the last waiting one after ${seconds(longestWaitSince(scene, electedAt))}`);
      if (resumed > maxResumeMs) missed.push(`${name}: ${figures[1]}`);
    }
    say(`${name.padEnd(34)}${figures.join('; ')}`);
  }
  return missed;
};

const runKills = async (scene: Scene): Promise<void> => {
  const [began, victims]: [number, string[]] = [Date.now(), []];
  await killAtRandom(scene, kills, seeded(seed), (victim) => {
    victims.push(victim);
    faultsInjected += 1;
    if (victims.length % 10 === 0)
      say(`${victims.length} of ${kills} kills: ${victims.slice(-10).join(' ')}`);
  });
  await recover(scene);
  say(
    `${kills} kills (seed ${seed}) in ${seconds(Date.now() - began)}; longest wait ${seconds(longestWaitSince(scene, began))}`,
  );
};

/** No fault here damages a workflow, so a restart is a false alarm, or hides a bug. */
const restartsIn = ({ cluster }: Scene): string[] =>
  [...cluster.processes]
    .filter(([name]) => name.startsWith('intake'))
    .flatMap(([, { spec }]) => readFileSync(spec.log, 'utf8').split('\n'))
    .filter((line) => /repaired a stalled workflow|failed to restart the workflow/.test(line));

const run = async (): Promise<string[]> => {
  const receiver = await startReceiver();
  const cluster = await startCluster({
    say,
    smallDisk: true,
    network: createNetwork(),
    settings: { PERENNIAL_WEBHOOK_ALLOW: receiver.host },
  });
  try {
    const store = { mongodb: cluster.mongodb.uri, intake: cluster.replicas[0]?.intake ?? '' };
    const { keys, administratorKey } = await seedForFaults(store, cluster.masterKey, receiver);
    const addresses = cluster.replicas.flatMap((replica) => [replica.intake, replica.console]);
    const load = startLoad(addresses, keys.agent, seeded(seed));
    const scene = { cluster, load, webhookIds: receiver.ids };
    await wait(10_000);
    const missed: string[] = [];
    for (let round = 0; round < rounds; round += 1) missed.push(...(await runScenarios(scene)));
    if (kills > 0) await runKills(scene);
    await load.stop();
    const evidence = await collectEvidence({ ...scene, responseMs, key: administratorKey }, say);
    const { acks, tickets, bookings, audited, refusals } = evidence;
    const statuses = [...Map.groupBy(refusals, ({ status }) => status)].map(
      ([status, all]) => `${all.length} x ${status}`,
    );
    say(
      `Checked ${acks.length} acknowledged writes on ${tickets.length} tickets, ${bookings.length} breaches and ${audited.length} audit events`,
    );
    say(`Errors returned: ${statuses.join(', ') || 'none'}. The logs are in ${cluster.dir}/log.`);
    return [...missed, ...load.failures, ...restartsIn(scene), ...check({ ...evidence, faultsInjected })];
  } finally {
    await cluster.stop();
  }
};

const violations = await run().catch((error: unknown) => [
  error instanceof StartFailure
    ? `${error.detail}\n${error.message}: ${error.remedy}`
    : `${error instanceof Error ? error.stack : error}`,
]);
for (const violation of violations.slice(0, 50)) say(`FAILED: ${violation}`);
say(violations.length === 0 ? 'No violations' : `${violations.length} violations`);
process.exit(violations.length === 0 ? 0 : 1);

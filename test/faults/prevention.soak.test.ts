/** Monitors, drills and a review at a site that only a real agent reaches, while the agent and the worker are killed. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { canRunBackupSite } from '@perennial/scenarios/backup-site';
import { startServer, stopServer } from '@perennial/scenarios/erp/process';
import { anything, openWorld, signWhenThere, siteId, sitePath } from '@perennial/scenarios/operations/world';
import { scratchProcesses } from '@perennial/testkit/scratch-processes';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { killInStack } from './victims.ts';

describe.skipIf(!canRunBackupSite())('a site behind an agent', { timeout: 400_000 }, () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-prevention-'));
  const [stack, agentFile] = [join(dir, 'stack'), join(dir, 'agent.json')];
  const closing = [async () => rmSync(dir, { recursive: true, force: true })];
  let [world, agent] = [];
  const call = (method, path, body?) => world.lead.call(method, path, anything, body);
  const eventually = (read) => expect.poll(read, { timeout: 240_000, interval: 100 });
  const startAgent = () => {
    agent = spawn(process.execPath, [join(rootOf(), 'deploy/site-agent/src/main.ts'), agentFile], {
      stdio: 'ignore',
    });
  };
  const killAgent = () => agent.kill('SIGKILL') && once(agent, 'exit');
  const monitors = async () =>
    Object.fromEntries((await call('GET', `/v1/monitors?site=${siteId}`)).items.map((one) => [one.id, one]));
  const states = async () => Object.values(await monitors()).map(({ state }) => state);

  beforeAll(async () => {
    world = await openWorld(stack, closing);
    const { erp, backups, owner } = world;
    const { config } = await call('POST', '/v1/agents', {
      id: 'live',
      site: siteId,
      folder: backups.target.folder,
    });
    const database = erp.database.replace(/\/\/.*@/, '//watcher:watcher@');
    writeFileSync(agentFile, JSON.stringify({ ...config, env: backups.target.env, checks: { database } }));
    const site = {
      id: siteId,
      name: 'Plant',
      customer: 'acme',
      url: `http://127.0.0.1:${erp.port}`,
      checkAgent: 'live',
    };
    await call('PUT', '/v1/registers/sites', { rows: [site], reason: 'closed network' });
    const probes = {
      web: { how: 'http', url: 'site:/health' },
      database: { how: 'sql', query: 'SELECT count(*) FROM mes_sync' },
      script: { how: 'command', script: 'echo 7' },
    };
    for (const [id, probe] of Object.entries(probes))
      await call('PUT', `${sitePath}/monitors/${id}`, { name: id, probe, everyMs: 2_000 });
    await call('PUT', `${sitePath}/backup-policy`, backups.policy);
    await call('PUT', `${sitePath}/security-policy`, {});
    await signWhenThere(owner, (await call('POST', `${sitePath}/check-sets`)).approval.no);
    startAgent();
    closing.push(killAgent);
  }, 400_000);
  afterAll(async () => {
    for (const close of closing.reverse()) await close();
  }, 120_000);

  test('its monitors find an outage, and a dead agent is unknown time', async () => {
    await eventually(states).toEqual(['up', 'up', 'up']);
    await killAgent();
    await eventually(states).toEqual(['unknown', 'unknown', 'unknown']);
    expect((await call('GET', `${sitePath}/availability`)).downMs).toBe(0);
    startAgent();
    await stopServer(world.erp.place);
    await eventually(async () => (await monitors()).web.ticket).toMatch(/^T-/);
    await startServer(world.erp);
    await eventually(states).toEqual(['up', 'up', 'up']);
  });

  /** Kills the agent or the worker, in turn, whenever a step has ended. */
  const drillWithKills = async (first) => {
    const { no } = await call('POST', `${sitePath}/drills`, {});
    const read = () => call('GET', `/v1/drills/${no}`);
    await signWhenThere(world.owner, `${no}.restore.1`);
    for (let done = 0; !(await read()).endedAt; done += 1) {
      const isPast = ({ state, steps, endedAt }) =>
        Boolean(endedAt) || (state === 'running' && steps.filter(({ outcome }) => outcome).length >= done);
      await eventually(async () => isPast(await read())).toBe(true);
      if ((done + first) % 2 === 0) await killInStack(stack, 'worker');
      else await killAgent().then(startAgent);
    }
    const { scratch } = world.backups.policy.drill;
    expect([readdirSync(scratch), scratchProcesses(`${scratch}/`)]).toEqual([[], []]);
    return read();
  };

  test.for([0, 1])('a drill passes although a process is killed in every step (%i)', async (first) => {
    const heartbeat = await world.backups.beat();
    await world.backups.archive();
    const drill = await drillWithKills(first);
    expect(drill, JSON.stringify(drill.steps)).toMatchObject({ state: 'passed' });
    expect(Date.parse(drill.result.recoveredTo)).toBe(heartbeat);
  });

  test('kills do not make a damaged backup pass', async () => {
    await world.backups.damage();
    expect((await drillWithKills(0)).state).toBe('failed');
  });
});

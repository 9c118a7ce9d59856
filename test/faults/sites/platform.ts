/** A whole Perennial beside a test's sites, which may be upgraded at any time. */
import { execFile, spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { seedDemo } from '@perennial/devstack/demo/seed';
import { demoFreezes } from '@perennial/devstack/demo/versions';
import { isThere, sign, withPasskey } from '@perennial/legacy-erp/demo/http';
import { signInAs } from '@perennial/legacy-erp/demo/run';
import { environment } from '@perennial/scenarios/env';
import { sized } from '@perennial/testkit/env';
import { cliPath, siteAgentPath } from '@perennial/testkit/programs';
import { startStack } from '@perennial/testkit/stack/start';
import { expect, vi } from 'vitest';
import { z } from 'zod';

const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

export const run = async (file, args, options) =>
  (await promisify(execFile)(file, args, options)).stdout.trim();

export const eventually = (read) =>
  expect.poll(read, { timeout: sized(480_000, 900_000), interval: sized(500, 2_000) });

/** Each site has its folder in `home`. `agents` has the sites' additions to their agents' files. An id that ends in `stg` is staging. */
export const openPlatform = async ({ home, rows, settings, agents = {} }, closing) => {
  const stack = await startStack({
    services: ['intake', 'worker'],
    disposable: true,
    serviceEnv: { ...settings, PERENNIAL_SITE_FOLDERS: home },
    seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
  });
  const { ready, stop } = stack;
  closing.push(stop);
  const engineer = await signInAs(ready, 'engineer');
  const [lead, qa, owner] = await Promise.all(
    ['lead', 'qa', 'customer-owner'].map(async (role) => withPasskey(await signInAs(ready, role))),
  );
  const call = (method, path, body, by = lead) => by.call(method, path, z.unknown(), body);
  // The demo's change freezes would hold up every upgrade around a month's end.
  for (const { id } of demoFreezes) await call('DELETE', `/v1/registers/freezes/${id}?reason=test`);
  const maintenance = { weekly: [{ days, from: '00:00', to: '24:00' }] };
  const rowOf = (row) => ({
    name: row.id,
    customer: 'acme',
    staging: row.id.endsWith('stg'),
    maintenance,
    ...row,
  });
  const addSites = (added) =>
    call('PUT', '/v1/registers/sites', { rows: added.map(rowOf), reason: 'new sites' });
  await addSites(rows);
  const { file: contract } = await call('GET', '/v1/contracts/acme-service/source');
  await call('POST', '/v1/contracts?reason=shorter+notice', {
    ...contract,
    changeNotice: { feature: '1s', emergency: '1s' },
  });
  const startAgent = (id) => {
    const agent = spawn(process.execPath, [siteAgentPath, join(home, `${id}.json`)], { stdio: 'ignore' });
    closing.push(async () => agent.kill());
    return agent;
  };
  const running = {};
  const addAgent = async (id, own) => {
    const { config } = await call('POST', '/v1/agents', { id, site: id, folder: join(home, id) });
    await writeFile(join(home, `${id}.json`), JSON.stringify({ ...config, ...own }), { mode: 0o600 });
    running[id] = startAgent(id);
  };
  for (const [id, own] of Object.entries(agents)) await addAgent(id, own);
  const signAll = async (approval, ...signers) => {
    await vi.waitUntil(() => isThere(lead, approval), { timeout: 180_000, interval: 500 });
    for (const signer of signers) await sign(signer, approval);
  };
  const cli = (...args) =>
    run(process.execPath, [cliPath, ...args], {
      cwd: home,
      env: {
        PATH: environment.PATH,
        HOME: home,
        LANG: 'en_US.UTF-8',
        PERENNIAL_INTAKE: ready.intake,
        PERENNIAL_KEY: lead.token,
      },
    });
  /** The lead accepts what the rehearsal and the site test find at the sites `doubtful`. */
  const start = async (plan, doubtful = []) => {
    // The rehearsal asks each agent for its database.
    await eventually(() => call('GET', '/v1/agents')).toSatisfy(({ items }) =>
      items.every(({ site, seenAt }) => seenAt || !plan.select?.sites?.includes(site)),
    );
    const { no, findings } = await call('POST', '/v1/upgrades', { plan }, engineer);
    const get = (path = '') => call('GET', `/v1/upgrades/${no}${path}`);
    await call('POST', `/v1/upgrades/${no}/start`, {}, engineer);
    const isSettled = ({ phase, blockers, atWork }) =>
      blockers.length > 0 || (phase === 'approval' && atWork.length === 0);
    const doubtsStaging = ({ blockers }) => blockers.some(({ finding }) => finding === 'site.staging');
    const progress = async () => {
      const [run, { items }] = await Promise.all([get('/progress'), get('/sites')]);
      return { ...run, blockers: [run, ...items].flatMap(({ blockers }) => blockers) };
    };
    await eventually(progress).toSatisfy(isSettled);
    if (doubtful.length > 0 && doubtsStaging(await progress())) {
      await call('POST', `/v1/upgrades/${no}/sites/${plan.rehearsal.site}/accept`, {
        finding: 'site.staging',
        reason: 'test',
      });
      await eventually(progress).toSatisfy((run) => isSettled(run) && !doubtsStaging(run));
    }
    const isDoubtful = ({ finding }) => doubtful.some((id) => finding?.startsWith(`${id}/`));
    const { blockers } = await progress();
    expect(blockers.filter((one) => !isDoubtful(one))).toEqual([]);
    for (const { finding } of blockers)
      await call('POST', `/v1/upgrades/${no}/accept`, { finding, reason: 'test' });
    await signAll(`${no}.plan.1`, qa, owner);
    const site = (id) => get(`/sites/${id}`);
    const reaches = (id, expected) => eventually(() => site(id)).toMatchObject(expected);
    const rollBack = (...options) => cli('upgrade', 'rollback', no, '--reason', 'too slow', ...options);
    return { no, findings, get, site, reaches, rollBack };
  };
  return {
    stack,
    ready,
    home,
    engineer,
    lead,
    qa,
    owner,
    call,
    cli,
    signAll,
    start,
    agents: running,
    addSites,
    addAgent,
    startAgent,
  };
};

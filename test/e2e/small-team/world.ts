/** A new vendor of three people from `perennial init --small-team`, a Chinese browser, and a customer's ERP. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { askOf, enrol } from '@perennial/devstack/demo/login';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import type { DemoPerson } from '@perennial/devstack/ready';
import type { Role } from '@perennial/domain/scope/rules';
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { barriersOn } from '../browser/look-over.ts';
import { openDesk } from '../browser/open.ts';
import { visitsTo } from '../browser/visits.ts';
import { countEffort } from './effort.ts';
import { startErp } from './erp.ts';

const password = 'correct horse battery';
const dayMs = 86_400_000;

export const customer = { id: 'kangda', name: '康达医疗器械' };
export const sites = {
  production: { id: 'kangda-site-1', name: '苏州工厂' },
  staging: { id: 'kangda-test', name: '测试环境' },
};

/** `cleanUps` gets whatever has to be stopped, so that a failed start leaves nothing running. */
const openWorld = async (cleanUps: (() => Promise<unknown>)[]) => {
  const erp = await startErp();
  cleanUps.push(erp.stop);
  const stack = await startStack({
    services: true,
    disposable: true,
    serviceEnv: { PERENNIAL_SITE_FOLDERS: erp.folderOf('staging'), PERENNIAL_SITE_ALLOW: erp.hosts.join() },
  });
  cleanUps.push(stack.stop);
  const { page, faults, close } = await openDesk('zh-CN');
  cleanUps.push(close);
  await page.setViewportSize({ width: 1440, height: 900 });
  const effort = await countEffort(page);
  const people: Partial<Record<Role, DemoPerson>> = {};
  const visits = visitsTo({ ...stack.ready, people }, page);

  /** Calls the API as the signed-in user. */
  const call = async (method: string, path: string, data?: object) => {
    const { console: origin } = stack.ready;
    const response = await page.request.fetch(`${origin}${path}`, {
      method,
      data,
      headers: { Origin: origin },
    });
    if (!response.ok()) throw new Error(`${method} ${path} failed: ${await response.text()}`);
    return response.json();
  };
  /** Accepts an invitation, after which `visits.become(role)` signs the person in. */
  const accept = async (role: Role, email: string, invitation: string): Promise<void> => {
    const ask = askOf(stack.ready.intake);
    await ask('/auth/links/accept', { token: new URL(invitation).hash.slice(1), password });
    people[role] = { email, password, totpSecret: await enrol(ask, email, password) };
  };
  /** Needs the administrator to be signed in. */
  const addPerson = async (role: Role, row: { id: string; name: string }): Promise<void> => {
    const { id } = row;
    const [email, reason] = [`${id}@example.com`, '新同事'];
    const [date, expiresAt] = [-dayMs, 300 * dayMs].map((ms) => new Date(Date.now() + ms).toISOString());
    await call('PUT', '/v1/registers/people', { rows: [{ ...row, contacts: { email } }] });
    const { url } = await call('POST', `/v1/people/${id}/invite`, { reason, showLink: true });
    await call('POST', '/v1/training', { person: id, course: 'signing', version: '1', date, expiresAt });
    await call('POST', `/v1/people/${id}/roles`, { role, expiresAt, reason });
    await accept(role, email, url);
  };

  const email = 'zhang.min@example.com';
  const init = `init --small-team --vendor huaxin --name 华信医疗软件 --admin-name 张敏 --admin-email ${email} --json`;
  const cli = [join(rootOf(), 'packages/cli/src/main.ts'), '--data', stack.dir, ...init.split(' ')];
  const { stdout } = await promisify(execFile)(process.execPath, cli);
  await accept('administrator', email, JSON.parse(stdout).invitation);
  await visits.become('administrator');
  await addPerson('lead', { id: 'li-wei', name: '李伟' });
  await addPerson('qa', { id: 'sun-qian', name: '孙倩' });

  return {
    stack,
    erp,
    page,
    faults,
    visits,
    call,
    accept,
    effort,
    /** The one command that is run outside the browser. */
    startAgent: (file: string): void => {
      const agent = spawn(process.execPath, [join(rootOf(), 'deploy/site-agent/src/main.ts'), file], {
        stdio: 'ignore',
      });
      cleanUps.push(async () => agent.kill() && once(agent, 'exit'));
    },
    /** Checks the screen's accessibility, and saves a picture of it if `JOURNEY_PICTURES` names a folder. */
    inspect: async (name: string): Promise<void> => {
      const folder = environment.JOURNEY_PICTURES;
      const fullPage = (await page.getByRole('dialog').count()) === 0;
      if (folder && fullPage) await page.evaluate('scrollTo(0, 0)');
      if (folder) await page.screenshot({ path: join(folder, `${name}.png`), fullPage });
      expect.soft(await barriersOn(page), name).toEqual([]);
    },
  };
};

export type World = Awaited<ReturnType<typeof openWorld>>;

/** Starts the world for the calling test file. A script error on any page fails the current test. */
export const setUpWorld = (): (() => World) => {
  const cleanUps: (() => Promise<unknown>)[] = [];
  let world: World;
  beforeAll(async () => {
    world = await openWorld(cleanUps);
  }, 360_000);
  afterAll(async () => {
    for (const cleanUp of cleanUps.toReversed()) await cleanUp();
  });
  afterEach(async ({ task }) => {
    const { page, faults } = world;
    if (task.result?.state === 'fail')
      throw new Error(`${page.url()} showed:\n${await page.locator('body').ariaSnapshot()}`);
    expect(faults.splice(0)).toEqual([]);
  });
  return () => world;
};

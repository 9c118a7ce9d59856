/** A new vendor of three people from `perennial init --small-team`, a Chinese browser, and a customer's ERP. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { barriersOn } from '../browser/look-over.ts';
import { openDesk } from '../browser/open.ts';
import { foundTeam } from '../vendor/team.ts';
import { countEffort } from './effort.ts';
import { startErp } from './erp.ts';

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
  const { visits, call, accept } = await foundTeam(stack, page, {
    id: 'huaxin',
    name: '华信医疗软件',
    domain: 'example.com',
    founder: '张敏',
    lead: { id: 'li-wei', name: '李伟' },
    qa: { id: 'sun-qian', name: '孙倩' },
  });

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

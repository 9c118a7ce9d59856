/** A new vendor of three people from `perennial init --small-team`, a Chinese browser, and a customer's ERP. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { siteAgentPath } from '@perennial/testkit/programs';
import { startStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll } from 'vitest';
import { inspectScreen } from '../browser/inspect.ts';
import { isolateTests } from '../browser/isolate.ts';
import { addDesk, type Desk, openBrowser } from '../browser/open.ts';
import { checkedStopMs, stopChecked } from '../stop-checked.ts';
import { openMailReader } from '../vendor/mail-reader.ts';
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
  let leadKey: string | undefined;
  cleanUps.push(() => stopChecked(stack, leadKey));
  const browser = await openBrowser();
  cleanUps.push(() => browser.close());
  const faults: string[] = [];
  const effort = countEffort();
  const newDesk = async (): Promise<Desk> => {
    const desk = await addDesk(browser, { locale: 'zh-CN', viewport: { width: 1440, height: 900 } }, faults);
    await effort.watch(desk.page);
    return desk;
  };
  const team = await foundTeam(stack, newDesk, {
    id: 'huaxin',
    name: '华信医疗软件',
    domain: 'example.com',
    founder: '张敏',
    lead: { id: 'li-wei', name: '李伟' },
    qa: { id: 'sun-qian', name: '孙倩' },
  });
  const { visits, call, people } = team;
  leadKey = team.leadKey;
  const owner = await openMailReader(stack, browser, 'ma-li@example.com');
  await effort.watch(owner.page);

  return {
    stack,
    erp,
    /** Of the person whose turn it is. */
    get page() {
      return visits.desk().page;
    },
    faults,
    visits,
    call,
    people,
    owner,
    effort: effort.of,
    /** The one command that is run outside the browser. */
    startAgent: (file: string): void => {
      const agent = spawn(process.execPath, [siteAgentPath, file], {
        stdio: 'ignore',
      });
      cleanUps.push(async () => agent.kill() && once(agent, 'exit'));
    },
    inspect: (name: string, page = visits.desk().page) => inspectScreen(name, page),
  };
};

export type World = Awaited<ReturnType<typeof openWorld>>;

/** Starts the world for the calling test file. */
export const setUpWorld = (): (() => World) => {
  const cleanUps: (() => Promise<unknown>)[] = [];
  let world: World;
  beforeAll(async () => {
    world = await openWorld(cleanUps);
  }, 360_000);
  afterAll(async () => {
    await using all = new AsyncDisposableStack();
    for (const cleanUp of cleanUps) all.defer(async () => void (await cleanUp()));
  }, checkedStopMs);
  isolateTests(() => world);
  return () => world;
};

/** Sites are upgraded while whoever works on them is killed; answers what became of each. */
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { seedDemo } from '@perennial/devstack/demo/seed';
import type { Step, UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { maxSitesPerWave } from '@perennial/domain/delivery/upgrade/waves/rules';
import { readyFile } from '@perennial/legacy-erp/demo/stack';
import { planFor } from '@perennial/scenarios/demo/plan-for';
import { fileReport, type Report } from '@perennial/scenarios/demo/report';
import { upgrade } from '@perennial/scenarios/demo/run';
import { openWorld } from '@perennial/scenarios/demo/world';
import { stateOf } from '@perennial/scenarios/testing/look';
import { seeded } from '@perennial/testkit/random';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { cast } from './cast.ts';
import { compareHistory } from './compare-history.ts';
import { keepDiary } from './hold.ts';
import { judge, type Watched } from './judge.ts';
import { killAll, type Victim } from './kill.ts';
import { startUsers } from './users.ts';

/** Besides the sites that are held. */
const atOnce = 2;

/**
 * All in one wave if they fit, with steps that may be held for as long as it takes. A larger one runs as several parts, and
 * one that is held would wait for sites of the next.
 */
const patient =
  (held: number) =>
  (plan: UpgradePlan): UpgradePlan => {
    const { sites = [] } = plan.select;
    const at = { parallel: held + atOnce, maxFailed: held };
    const longer = (step: Step): Step => ({ ...step, timeoutMs: 10 * step.timeoutMs });
    const { backup, restoreCheck, drain, snapshot, apply, migrate } = plan.recipe;
    return {
      ...plan,
      waves: [
        { name: 'held', take: { sites: sites.slice(0, maxSitesPerWave) }, ...at },
        ...(sites.length > maxSitesPerWave ? [{ name: 'others', take: { rest: true } as const, ...at }] : []),
      ],
      recipe: {
        backup: longer(backup),
        restoreCheck: longer(restoreCheck),
        ...(drain ? { drain: longer(drain) } : {}),
        ...(snapshot ? { snapshot: longer(snapshot) } : {}),
        apply: apply.map(longer),
        migrate: migrate.map(longer),
      },
    };
  };

export type Faulted = {
  outcome: string;
  killed: Victim[];
  report: Report;
  /** What is not as it should be: at a site, in its journal, the register, the workflows or the store. */
  wrong: string[];
};

type Asked = {
  kills: number;
  seed: number;
  /** Sites at which nothing happens. */
  clean: number;
  minutes: number;
};

export const upgradeUnderKills = async (
  { kills, seed, clean, minutes }: Asked,
  say: (text: string) => void,
): Promise<Faulted> => {
  const closing: (() => Promise<unknown>)[] = [];
  const over = new AbortController();
  const random = seeded(seed);
  let killing: Promise<Victim[]> | undefined;
  try {
    const parts = cast(random, clean);
    const faults = parts.map(({ fault }) => fault);
    let stack: TestStack | undefined;
    const start = async (serviceEnv: Record<string, string>) => {
      stack = await startStack({
        services: ['intake', 'worker'],
        serviceEnv,
        seed: (addresses, dir) => seedDemo({ ...addresses, dir, stories: false }),
      });
      return { ready: readyFile.parse(stack.ready), stop: stack.stop };
    };
    const world = await openWorld({ start, sites: { faults, agent: 1 }, say }, closing);
    if (!stack) throw new Error('the stack was not started');
    const { people, places } = world;
    const sites: Watched[] = [];
    for (const [i, part] of parts.entries()) {
      const place = places[i + 1];
      if (!place) throw new Error(`there is no site ${i + 1}`);
      await keepDiary(place, part.hold);
      const before = await stateOf(place);
      const users = part.hasUsers ? startUsers(`http://127.0.0.1:${place.site.port}`) : undefined;
      if (users) closing.push(users.stop);
      sites.push({ place, part, before, ...(users ? { users } : {}) });
    }
    killing = killAll(sites, world, { dir: stack.dir, kills, random, over: over.signal, say });
    // Whether it went well is asked at the end.
    killing.catch(() => undefined);
    const held = parts.filter(({ hold }) => hold).length;
    const plan = await planFor(
      sites.map(({ place }) => place.id),
      patient(held),
    );
    const story = { say, until: Date.now() + minutes * 60_000, isPatient: true } as const;
    const { no, outcome } = await upgrade(people, plan, story);
    over.abort();
    const killed = await killing;
    // Users work on.
    await wait(300);
    await Promise.all(sites.map(({ users }) => users?.stop()));
    const { report, differing } = await fileReport(people.lead, no, places, join(stack.dir, 'report.json'));
    const ids = places.map(({ id }) => id);
    const wrong = [...differing, ...(await compareHistory(stack, no, ids)), ...(await judge(report, sites))];
    return { outcome, killed, report, wrong };
  } finally {
    over.abort();
    await killing?.catch(() => undefined);
    for (const close of closing.reverse()) await close();
  }
};

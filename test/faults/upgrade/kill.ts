/** Kills whoever an upgrade stands on: first while its sites are held, each in another step, then at moments that a seed decides. */
import { setTimeout as wait } from 'node:timers/promises';
import type { DemoPlace } from '@perennial/scenarios/demo/sites';
import type { DemoWorld } from '@perennial/scenarios/demo/world';
import { withClient } from '@perennial/scenarios/erp/database';
import { killAndWait, killInStack, orderOf } from '../victims.ts';
import type { Part } from './cast.ts';
import { isHeld, killAtSite, letGo } from './hold.ts';

export const victims = ['worker', 'agent', 'temporal', 'store'] as const;
export type Victim = (typeof victims)[number];

export type Played = { place: DemoPlace; part: Part };

/** Between two kills. */
const pause = { least: 1_000, most: 5_000 };

type Killing = {
  dir: string;
  kills: number;
  random: () => number;
  over: AbortSignal;
  say: (text: string) => void;
};

const until = async (holds: () => boolean | Promise<boolean>, over: AbortSignal): Promise<void> => {
  while (!(await holds())) await wait(100, undefined, { signal: over });
};

const isWaitedFor = `SELECT 1 FROM pg_locks WHERE relation = 'movement'::regclass AND NOT granted`;

/** Nobody can read what is to be measured until `work` has ended. */
const whileMeasuring = ({ place }: Played, over: AbortSignal, work: () => Promise<void>): Promise<void> =>
  withClient(place.site.database, async (client) => {
    await client.query('BEGIN');
    await client.query('LOCK TABLE movement');
    await letGo(place);
    await until(async () => (await client.query(isWaitedFor)).rows.length > 0, over);
    await work();
    await client.query('COMMIT');
  });

/** Every step there is, there and back, loses its worker at once; some lose what runs at the site, too. */
const killHeld = async (sites: readonly Played[], { dir, over, say }: Killing): Promise<void> => {
  const held = sites.filter(({ part }) => part.hold !== undefined);
  await until(() => held.every(({ place }) => isHeld(place)), over);
  const killAll = async (): Promise<void> => {
    say(`kill 1: worker, while ${held.length} sites are held`);
    const back = killInStack(dir, 'worker');
    for (const { place, part } of held) {
      if (part.hold && part.victim !== 'nobody') await killAtSite(place, part.hold, part.victim);
      await letGo(place);
    }
    await back;
  };
  const measuring = held.find(({ part }) => part.measures);
  await (measuring ? whileMeasuring(measuring, over, killAll) : killAll());
};

/** One fault at a time. Answers who was killed. */
export const killAll = async (
  sites: readonly Played[],
  { agents: [agent] }: Pick<DemoWorld, 'agents'>,
  killing: Killing,
): Promise<Victim[]> => {
  const { dir, kills, random, over, say } = killing;
  await killHeld(sites, killing);
  const killed: Victim[] = ['worker'];
  const others = orderOf(victims, random, kills);
  others.splice(others.indexOf('worker'), 1);
  for (const victim of others) {
    await wait(pause.least + random() * (pause.most - pause.least), undefined, { signal: over }).catch(
      () => undefined,
    );
    if (over.aborted) break;
    say(`kill ${killed.length + 1}: ${victim}`);
    await (victim === 'agent' ? killAndWait(() => agent?.identity()?.pid ?? 0) : killInStack(dir, victim));
    killed.push(victim);
  }
  return killed;
};

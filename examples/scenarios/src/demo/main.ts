/** `npm run demo:upgrade`: sites with the demo ERP go from 1.0 to 1.3 in three waves; one of them turns back by itself. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runDemo, say } from '@perennial/legacy-erp/demo/program';
import { startStack } from '@perennial/legacy-erp/demo/stack';
import { toldToStop } from '@perennial/legacy-erp/demo/told-to-stop';
import { environment } from '../env.ts';
import { commandsFor } from './by-hand.ts';
import { readOptions } from './options.ts';
import { planFor } from './plan-for.ts';
import { fileReport, summaryOf } from './report.ts';
import { upgrade } from './run.ts';
import { stagingId } from './sites.ts';
import { type DemoWorld, openWorld } from './world.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
/** From plan to report; answers whether all has become of it that should. */
const byItself = async ({ places, people }: DemoWorld, plan: string, until: number): Promise<boolean> => {
  const { no, outcome } = await upgrade(people, plan, { say, until });
  const file = join(root, '.devstack', `${no}-report.json`);
  const { report, differing } = await fileReport(people.lead, no, places, file);
  say(`${no} is ${outcome}; report: ${file}`);
  for (const line of summaryOf(report)) say(`  ${line}`);
  say(`compared each site with the register: ${places.length} sites, ${differing.length} differ`);
  for (const one of differing) say(`  ${one}`);
  const back = report.reported.filter(({ state }) => state === 'rolled-back').map(({ site }) => site);
  const faulty = places.filter((place) => place.fault !== undefined).map(({ id }) => id);
  return outcome === 'closed' && differing.length === 0 && back.join() === faulty.join();
};

const main = async (): Promise<void> => {
  const { sites, minutes, keep, byHand } = readOptions(process.argv.slice(2));
  const stopped = toldToStop();
  const closing: (() => Promise<unknown>)[] = [];
  const work = async (): Promise<void> => {
    const dir = join(root, '.devstack', 'demo-upgrade');
    const start = (settings: Record<string, string>) => startStack(dir, settings, environment);
    const world = await openWorld({ start, sites, say }, closing);
    const plan = await planFor(world.places.map(({ id }) => id).filter((id) => id !== stagingId));
    if (byHand) {
      const file = join(dir, 'erp-1.3.yaml');
      await writeFile(file, plan);
      const { settings, commands } = commandsFor(world, file, root);
      say('run these commands in another terminal; signatures are requested after the rehearsal:');
      process.stdout.write(`${[...settings, ...commands].map((line) => `  ${line}\n`).join('')}`);
    } else if (!(await byItself(world, plan, Date.now() + minutes * 60_000))) process.exitCode = 1;
  };
  try {
    // The sites' servers outlive whoever started them: they are stopped, whenever this ends.
    await Promise.race([
      work(),
      stopped.then(() => Promise.reject(new Error('stopped before the upgrade finished'))),
    ]);
    if (keep || byHand) {
      say('the demo keeps running; press Ctrl-C to stop it');
      await stopped;
    }
  } finally {
    for (const close of closing.reverse()) await close();
  }
};

runDemo(main);

/** `npm run demo:year [-- --keep]`: plays one of Acme's past contract years from its first day to its renewal. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { reviewOf, reviewScenes } from '@perennial/devstack/demo/year/annual-review';
import { firstYearOf } from '@perennial/devstack/demo/year/mark';
import { withPast } from '@perennial/devstack/demo/year/past';
import { yearSeeds } from '@perennial/devstack/demo/year/seeds';
import {
  addPastContract,
  seedAvailability,
  seedDesk,
  seedQuarterlyReports,
} from '@perennial/devstack/demo/year/whole-year';
import type { Ready } from '@perennial/devstack/ready';
import { runDemo, say } from '@perennial/legacy-erp/demo/program';
import { startStack } from '@perennial/legacy-erp/demo/stack';
import { toldToStop } from '@perennial/legacy-erp/demo/told-to-stop';
import { environment } from '../env.ts';
import { playYear, showServices } from './play.ts';
import { showReview } from './review.ts';

const output = fileURLToPath(new URL('../../../../.devstack', import.meta.url));

const work = async (ready: Ready): Promise<void> => {
  const contract = await addPastContract(ready.mongodb);
  await withPast({ uri: ready.mongodb, contract, until: Date.now() }, async (past) => {
    say(
      `Writing the dated history of contract ${contract}. It is marked as demo history; its signatures are not real.`,
    );
    for (const seed of [seedDesk, seedAvailability, ...Object.values(yearSeeds), seedQuarterlyReports])
      await seed(past);
    await playYear(ready, past, reviewScenes(past));
    await showServices(past);
    await showReview(ready, await reviewOf(past), output);
    say(`The year in the console: ${ready.console}/contract-years/${firstYearOf(past).id}`);
  });
};

runDemo(async () => {
  const { keep } = parseArgs({ options: { keep: { type: 'boolean' } } }).values;
  const stopped = toldToStop();
  const dir = join(output, 'demo-year');
  const { stop } = await startStack(dir, {}, environment);
  try {
    const ready: Ready = JSON.parse(readFileSync(join(dir, 'ready.json'), 'utf8'));
    say(`Perennial is up: ${ready.console}`);
    await Promise.race([
      work(ready),
      stopped.then(() => Promise.reject(new Error('stopped before the demo finished'))),
    ]);
    if (!keep) return;
    say(`the demo keeps running, and ${join(dir, 'ready.json')} has its logins; press Ctrl-C to stop it`);
    await stopped;
  } finally {
    await stop();
  }
});

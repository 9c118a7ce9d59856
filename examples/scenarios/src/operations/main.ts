/** `npm run demo:operations [-- --keep]`: an outage, a stalled interface, a filling disk, two drills and a health check. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { runDemo, say } from '@perennial/legacy-erp/demo/program';
import { toldToStop } from '@perennial/legacy-erp/demo/told-to-stop';
import { canRunBackupSite } from '../backup-site.ts';
import { fillingDisk, outage, stalledInterface } from './monitoring.ts';
import { drills, healthCheck } from './reports.ts';
import { openWorld } from './world.ts';

const output = fileURLToPath(new URL('../../../../.devstack', import.meta.url));

runDemo(async () => {
  const { keep } = parseArgs({ options: { keep: { type: 'boolean' } } }).values;
  if (!canRunBackupSite())
    throw new Error(
      'This demo restores real backups. Run this first: apt-get install pgbackrest postgresql-15',
    );
  const stopped = toldToStop();
  const closing: (() => Promise<unknown>)[] = [];
  const work = async (): Promise<void> => {
    const world = await openWorld(join(output, 'demo-operations'), closing);
    say(`Perennial and a site with the demo ERP are up: ${world.ready.temporalUi}`);
    await outage(world);
    await stalledInterface(world);
    await fillingDisk(world);
    await drills(world, output);
    await healthCheck(world, output);
  };
  try {
    await Promise.race([
      work(),
      stopped.then(() => Promise.reject(new Error('stopped before the demo finished'))),
    ]);
    if (!keep) return;
    say('the demo keeps running; press Ctrl-C to stop it');
    await stopped;
  } finally {
    for (const close of closing.reverse()) await close();
  }
});

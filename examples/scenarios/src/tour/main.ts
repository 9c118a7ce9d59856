/** Makes the migrations and upgrades of `npm start`'s demo, and runs their sample systems until its parent ends. */
import { join } from 'node:path';
import { type RunsReport, runsFolder, withoutRuns } from '@perennial/devstack/demo/tour';
import { readJson, writeJson } from '@perennial/devstack/process/files';
import { readReady } from '@perennial/devstack/ready';
import { z } from 'zod';
import { type DemoApi, demoApi } from './api.ts';
import { driveMigration, driveUpgrade } from './drive.ts';
import { migrationPlan, upgradePlan, type Variant } from './plans.ts';
import { enterSystems } from './registers.ts';
import { openSystems } from './systems.ts';

const kinds = {
  migration: { plan: migrationPlan, drive: driveMigration, stops: ['cutover'] },
  upgrade: { plan: upgradePlan, drive: driveUpgrade, stops: ['rollback', 'temporal'] },
} as const;
type Kind = keyof typeof kinds;

const [dir = ''] = process.argv.slice(2);
const home = join(dir, runsFolder);
const numbersFile = join(home, 'numbers.json');
const numbers = readJson<Record<string, string>>(numbersFile) ?? {};

/** Requests fail while the stack stops, which is no news. It removes `ready.json` first. */
const report = (news: RunsReport): void => {
  if (process.connected && readReady(dir)) process.send?.(news);
};
const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

const numberOf = async (api: DemoApi, kind: Kind, variant: Variant): Promise<string> => {
  const key = `${variant} ${kind}`;
  const known = numbers[key];
  if (known) return known;
  const { no } = await api.engineer(
    'POST',
    `/v1/${kind}s`,
    z.object({ no: z.string() }),
    await kinds[kind].plan(variant),
  );
  numbers[key] = no;
  writeJson(numbersFile, numbers);
  return no;
};

/** Resolves when the run is ready for the visitor, has ended or has failed. Its driver may go on. */
const prepare = (api: DemoApi, kind: Kind, variant: Variant): Promise<void> =>
  new Promise((resolve) => {
    const { drive, stops } = kinds[kind];
    const settle = ({ tour, line }: RunsReport): void => {
      report({ line, tour: variant === 'waiting' ? tour : {} });
      resolve();
    };
    numberOf(api, kind, variant)
      .then((no) => drive(api, no, variant, (tour) => settle({ tour })))
      .catch((error: unknown) => {
        const problem = reasonOf(error);
        settle({
          tour: Object.fromEntries(stops.map((stop) => [stop, { problem }])),
          line: `The demo's ${variant} ${kind} failed: ${problem}`,
        });
      });
  });

const closing: (() => Promise<unknown>)[] = [];
const opening = openSystems(home, closing);
const stopped = Promise.withResolvers<unknown>();
for (const event of ['disconnect', 'SIGINT', 'SIGTERM', 'SIGHUP']) process.on(event, stopped.resolve);

const main = async (): Promise<void> => {
  const systems = await opening;
  const ready = readReady(dir);
  if (!ready) throw new Error('the stack has stopped');
  const api = demoApi(ready);
  if (Object.keys(numbers).length === 0) await enterSystems(api.lead, systems);
  // The tour needs the waiting ones.
  for (const variant of ['waiting', 'finished'] as const)
    await Promise.all([prepare(api, 'migration', variant), prepare(api, 'upgrade', variant)]);
};

main().catch((error: unknown) => {
  report(withoutRuns(reasonOf(error)));
  stopped.resolve(undefined);
});
await stopped.promise;
await Promise.allSettled([opening]);
for (const close of closing) await close();
process.exit();

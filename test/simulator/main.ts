/** `npm run simulate`. The exit code is 1 if a checker has found a fault. */
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { saveLogs } from '@perennial/testkit/stack/start';
import { z } from 'zod';
import { roundOfChecks } from './checks/round.ts';
import { writingRoutes } from './draw/routes.ts';
import { hasSucceeded } from './perform/outcomes.ts';
import { type Play, playSeed, replay } from './play.ts';
import { relatedSteps, shorten } from './shorten.ts';
import { readSteps, type Step, writeSteps } from './steps.ts';
import type { Fault, World } from './world/model.ts';
import { openWorld } from './world/open.ts';

const { values } = parseArgs({
  options: {
    'seed': { type: 'string', default: '1' },
    'steps': { type: 'string', default: '500' },
    'accounts': { type: 'boolean', default: false },
    'keep-going': { type: 'boolean', default: false },
    'replay': { type: 'string', multiple: true },
    'shorten': { type: 'string' },
  },
});

const say = (line: string): void => void process.stdout.write(`${line}\n`);

const describe = ({ rule, what, detail }: Fault): string => `[${rule}] ${what}\n    ${detail.slice(0, 600)}`;

const sayCoverage = (world: World): void => {
  const routes = writingRoutes(world).map(({ route }) => route);
  const missed = routes.filter((route) => !hasSucceeded(world, route));
  say(
    `${routes.length - missed.length} of ${routes.length} writing routes succeeded. The others, with their refusals:`,
  );
  for (const route of missed)
    say(
      `  ${route}  ${[...(world.outcomes.get(route) ?? [])].map(([code, count]) => `${code} x${count}`).join(', ')}`,
    );
};

const simulate = async (seed: number, count: number): Promise<Fault[]> => {
  const folder = join(import.meta.dirname, '../../.devstack/simulator', `seed-${seed}`);
  const log = join(folder, 'responses.log');
  mkdirSync(folder, { recursive: true });
  writeFileSync(log, '');
  const [steps, faults]: [Step[], Fault[]] = [[], []];
  const report = (fault: Fault): void => {
    if (faults.some(({ what }) => what === fault.what)) return;
    faults.push(fault);
    say(`Fault ${faults.length}, by step ${steps.length}: ${describe(fault)}`);
  };
  const onReply: Play['onReply'] = (step, reply) => {
    const refusal = reply?.code ? reply.text : '';
    appendFileSync(log, `${steps.length} ${reply?.status} ${JSON.stringify(step)} ${refusal}\n`);
  };
  const isOver = (): boolean => faults.length > 0 && !values['keep-going'];
  const { world, close } = await openWorld(report);
  try {
    await playSeed(world, {
      seed,
      steps: count,
      accounts: values.accounts,
      isOver,
      onStep: (step) => steps.push(step),
      onReply,
    });
  } finally {
    writeSteps(join(folder, 'steps.json'), steps);
    saveLogs(world.dir, folder);
    await close();
  }
  if (!values.accounts) sayCoverage(world);
  say(
    `Seed ${seed}: ${steps.length} steps, ${faults.length} faults. Its steps, mail and logs are in ${folder}`,
  );
  return faults;
};

const faultsOf = async (...lists: (readonly Step[])[]): Promise<Fault[]> => {
  const faults: Fault[] = [];
  const { world, close } = await openWorld((fault) => faults.push(fault));
  try {
    for (const steps of lists) {
      const statuses = await replay(world, steps);
      for (const [i, step] of steps.entries())
        if ('status' in step && step.status !== statuses[i])
          say(`Got ${statuses[i]}: ${JSON.stringify(step)}`);
    }
    await roundOfChecks(world)();
  } finally {
    await close();
  }
  return faults;
};

/** Keeps the list's first fault. */
const shortenFile = async (file: string): Promise<Fault[]> => {
  const steps = readSteps(file);
  const [fault] = await faultsOf(steps);
  if (!fault) return [];
  const save = (shorter: readonly Step[]): void => {
    writeSteps(file.replace(/(\.json)?$/, '.short.json'), shorter);
    say(`${shorter.length} steps still show it`);
  };
  const fails = async (some: readonly Step[]): Promise<boolean> =>
    (await faultsOf(some)).some(({ what }) => what === fault.what);
  const related = relatedSteps(steps, fault.detail);
  const start = (await fails(related)) ? related : steps;
  save(start);
  await shorten(start, fails, save);
  return [fault];
};

const run = async (): Promise<Fault[]> => {
  const { replay: files = [], shorten: file } = values;
  const wholeNumber = z.coerce.number().int().min(0);
  if (!file && files.length === 0)
    return simulate(wholeNumber.parse(values.seed), wholeNumber.parse(values.steps));
  const faults = file ? await shortenFile(file) : await faultsOf(...files.map(readSteps));
  const kinds = new Map(faults.map((fault) => [fault.what, fault]));
  say([...kinds.values()].map(describe).join('\n') || 'No fault');
  return faults;
};

process.exitCode = (await run()).length > 0 ? 1 : 0;

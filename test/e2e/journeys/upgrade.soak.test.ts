/**
 * Sites with the demo ERP are upgraded by the very commands that the demo prints, from the check of the plan to the report:
 * an emergency, while every site is frozen.
 */
import { execFile, spawn } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { UpgradeReport } from '@perennial/domain/delivery/upgrade/report/report';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const shell = promisify(execFile);

const script = 'examples/scenarios/src/demo/main.ts';
const demo = spawn(
  process.execPath,
  [script, '--by-hand', '--sites', '3', '--faulty', '3', '--fault', 'lost-column'],
  { cwd: root, stdio: ['ignore', 'pipe', 'inherit'] },
);
const ended = new Promise<void>((resolve) => demo.once('exit', () => resolve()));
/** Lines that were printed to be typed. */
let typed: string[] = [];

beforeAll(async () => {
  let said = '';
  await new Promise<void>((resolve, reject) => {
    demo.stdout.on('data', (chunk: Buffer) => {
      said += chunk.toString();
      if (said.includes('the demo keeps running')) resolve();
    });
    demo.once('exit', () => reject(new Error(`the demo ended early:\n${said}`)));
  });
  const [, after = ''] = said.split(/in another terminal.*\n/);
  typed = after.split('\n').flatMap((line) => (/^ {2}[a-z]/.test(line) ? [line.trim()] : []));
}, 240_000);
afterAll(async () => {
  demo.kill('SIGTERM');
  await ended;
}, 60_000);

const settings = (): string[] => typed.filter((line) => line.startsWith('export '));
const run = async (command: string): Promise<string> =>
  (await shell('sh', ['-c', [...settings(), command].join('\n')], { cwd: root, maxBuffer: 1 << 24 })).stdout;

/** What `npx perennial` runs, which takes as long again to find it. */
const perennial = `'${process.execPath}' packages/cli/bin/perennial.mjs`;
const upgrade = `${perennial} upgrade`;

/** Again until it is answered what is waited for; the sites need the machine, too. */
const insist = async (
  command: string,
  holds = (answer: string): boolean => answer !== '',
): Promise<string> => {
  for (const until = Date.now() + 180_000; ; await wait(2_000)) {
    const answer = await run(command).catch((error: unknown) => {
      if (Date.now() > until) throw error;
      return '';
    });
    if (answer !== '' && holds(answer)) return answer;
    if (Date.now() > until) throw new Error(`${command} still answers ${answer}`);
  }
};

const setting = (name: string): string => new RegExp(`${name}=(\\S+)`).exec(settings().join('\n'))?.[1] ?? '';

/** Not by a command, again and again: each takes from the sites what they need of the machine. */
const siteIs = async (state: SiteUpgrade['state']): Promise<void> => {
  const url = `${setting('PERENNIAL_INTAKE')}/v1/upgrades/U-1001/sites/demo-1`;
  const headers = { Authorization: `Bearer ${setting('PERENNIAL_KEY')}` };
  for (const until = Date.now() + 180_000; ; await wait(250)) {
    const site: Pick<SiteUpgrade, 'state'> = JSON.parse(await (await fetch(url, { headers })).text());
    if (site.state === state) return;
    if (Date.now() > until) throw new Error(`demo-1 is still ${site.state}`);
  }
};

const dayFromNow = (days: number): string =>
  new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

test('validated, planned, started, signed', { timeout: 300_000 }, async () => {
  const commands = typed.filter((line) => !line.startsWith('export '));
  const [validate = '', plan = '', start = '', ...approve] = commands.slice(0, -2);
  const frozen = `--zh 年终结账 --en 'Year-end closing' --from ${dayFromNow(-2)} --to ${dayFromNow(30)} --emergency`;
  await run(`PERENNIAL_KEY=$LEAD ${perennial} freeze add year-end ${frozen}`);
  const file = join(root, validate.split(' ').at(-1) ?? '');
  const emergency = { ...parse(await readFile(file, 'utf8')), risk: 'emergency' };
  await writeFile(file, stringify(emergency));
  expect(await run(validate)).toContain('this emergency upgrade will wait until it ends');
  await writeFile(file, stringify({ ...emergency, approvals: { passFreeze: 'fleet' } }));
  expect(await run(validate)).toContain('No problems found');
  expect(await run(plan)).toMatch(
    /1 +canary +([\d-]{10} [\d:]{8} +){2}demo-1\n2 +the rest +([\d-]{10} [\d:]{8} +){2}demo-2, demo-3/,
  );
  await run(start);
  // Nobody can sign before it was rehearsed, and what is asked for may take a moment to be there.
  await insist(`${upgrade} show U-1001`, (answer) => answer.includes('Awaiting approval: U-1001.plan.1'));
  // The plan, and that it passes the freeze: a code of the phone signs once.
  for (const command of [...approve, ...approve]) await insist(command);
});

test('a site that is done is rolled back while others are upgraded: its wave stops, until it is taken up again', {
  timeout: 300_000,
}, async () => {
  await siteIs('done');
  await run(`${upgrade} rollback U-1001 --site demo-1 --reason 'prices are wrong'`);
  await siteIs('rolled-back');
  const back = await run(`${upgrade} show U-1001 --site demo-1 --json`);
  // Proven by the measurements that were taken before.
  expect(JSON.parse(back)).toMatchObject({ rollback: { cause: 'person', verdict: 'passed' } });
  await insist(`${upgrade} show U-1001`, (answer) => answer.includes('wave 1: demo-1: prices are wrong'));
  await run(`${upgrade} retry U-1001 --site demo-1 --note 'the price list was mended'`);
});

test('watched to its end, and reported', { timeout: 300_000 }, async () => {
  const [watch = '', show = ''] = typed.slice(-2);
  await run(watch);
  // The site with the fault, and the one that a person has turned back.
  expect(await run(show)).toContain('2, 2 verified (100 %)');
  const report: UpgradeReport = JSON.parse(await run(`${show} --json`));
  expect(report.state).toBe('closed');
  expect(report.phases.map(({ phase }) => phase)).toEqual(upgradePhases);
  expect(report.rehearsal?.rollback).toMatchObject({ cause: 'rehearsed', verdict: 'passed' });
  expect(report.staging).toMatchObject({ state: 'done', version: '1.3.0' });
  expect(report.approvals).toMatchObject([
    { gate: 'plan', planHash: report.planHash, signatures: [{ role: 'qa' }, { role: 'lead' }] },
    { gate: 'pass-freeze', planHash: report.planHash, signatures: [{ role: 'qa' }, { role: 'lead' }] },
  ]);
  expect(report.reported.map(({ wave, state, version }) => [wave, state, version])).toEqual([
    [1, 'done', '1.3.0'],
    [2, 'done', '1.3.0'],
    [2, 'rolled-back', '1.0.0'],
  ]);
});

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { refusalOfTask } from '@perennial/domain/delivery/upgrade/agent/authorize';
import { planHash, showPlan } from '@perennial/domain/delivery/upgrade/plan/hash';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { defaultChecklist } from '../../health-check/rules/checklist.ts';
import { queriesOf } from '../../security-review/rules/checks.ts';
import { checklistWith, securityWith } from './defaults.ts';
import { readProduct } from './read.ts';
import { parseUnresolvedPlan, resolvingReader } from './resolve-plan.ts';
import { withDatabaseUrl } from './site.ts';

const example = (name) =>
  readFileSync(new URL(`../../../../../cli/examples/${name}.yaml`, import.meta.url), 'utf8');
const written = parse(example('product'));
const fileWith = (commands = {}, more = {}) =>
  readProduct({ ...written, commands: { ...written.commands, ...commands }, ...more }).file;
const resolve = (file, more = {}) =>
  resolvingReader([file]).readPlan({ ...parse(example('upgrade')), ...more });

test('a monitor template and a metric mapping are product files', () => {
  expect(readProduct(parse(example('monitors'))).file.monitors).toHaveLength(4);
  expect(readProduct(parse(example('metric-mapping'))).file.metrics).toHaveProperty('customer-otif');
});

test('a version 2 plan takes its steps, checks and data from the product file', () => {
  const { plan } = resolve(fileWith());
  expect(plan).toMatchObject({
    data: { engine: 'postgresql', folders: ['attachments'], volatile: { tables: ['sessions'] } },
    recipe: {
      ...builtInSteps(plan.data),
      stop: { run: 'systemctl --user stop erp', undo: 'systemctl --user start erp' },
      migrate: [{ run: expect.stringContaining('current/bin/migrate'), timeoutMs: 3_600_000 }],
    },
    checks: [{ id: 'web', probe: { kind: 'http', path: '/login', expectText: '登录' } }],
    invariants: [{ id: 'stock', probe: { kind: 'sql' } }],
  });
  expect(resolvingReader([]).readPlan(plan)).toEqual({ plan });
});

test.each(['postgresql', 'mariadb'])('a released agent accepts the default writer hold for %s', (engine) => {
  const migrate = Array.from({ length: 99 }, (_, i) => `client -u user${i} file${i}.cnf`).join('\n');
  const { plan } = resolve(fileWith({ migrate }, { engine }));
  expect(plan.writers).toMatchObject({
    builtIn: true,
    endSessions: true,
    steps: [{ id: 'hold-database' }, { id: 'hold-sessions' }],
  });
  const shown = showPlan(plan);
  const order = { step: plan.writers.steps[0], planHash: planHash(plan), env: {} };
  expect(refusalOfTask({ work: { kind: 'execute', order } }, [shown])).toBeUndefined();
  expect(Object.keys(shown.atSite.recipe)).toEqual(Object.keys(plan.recipe));
  expect(shown.atSite).not.toHaveProperty('writers');
});

test('the vendor’s own commands can replace the built-in hold', () => {
  const edi = { id: 'edi', hold: "printf 'stopped'", release: 'echo "started $PERENNIAL_SITE"' };
  const { steps } = resolve(fileWith({}, { writers: { builtIn: false, commands: [edi] } })).plan.writers;
  const cwd = mkdtempSync(`${tmpdir()}/hold-`);
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const env = { PERENNIAL_SITE: 's', PERENNIAL_UPGRADE: 'U-1' };
  const run = (script) => `${execFileSync('/bin/bash', ['--norc', '-ec', script], { cwd, env })}`;
  expect(steps.flatMap((step) => [step.run, step.undo, step.undo]).map(run)).toEqual([
    'stopped\nwriter\theld\tcommand\tedi\n',
    'started s\n',
    '',
  ]);
  expect(resolve(fileWith(), { writers: { commands: [edi, edi] } }).faults).toMatchObject([
    { path: '/writers/commands/1/id' },
  ]);
});

test('a rollback installs the old version', () => {
  const [{ undo }] = resolve(fileWith({ install: 'echo "$PERENNIAL_FROM to $PERENNIAL_TO"' })).plan.recipe
    .apply;
  expect(
    `${execFileSync('/bin/bash', ['--norc', '-c', undo], { env: { PERENNIAL_FROM: '1 SP2', PERENNIAL_TO: '2' } })}`,
  ).toBe('2 to 1 SP2\n');
});

test.each(['version', 'stop', 'start', 'install', 'migrate'])('the hash binds the %s command', (name) => {
  expect(planHash(resolve(fileWith({ [name]: 'other' })).plan)).not.toBe(planHash(resolve(fileWith()).plan));
});

test('an agent runs the signed version command, and no other', () => {
  const { plan } = resolve(fileWith());
  const refusal = (script) =>
    refusalOfTask({ work: { kind: 'ask', question: { script, planHash: planHash(plan), env: {} } } }, [
      showPlan(plan),
    ]);
  expect(refusal('cat current/VERSION')).toBeUndefined();
  expect(refusal('cat VERSION')).toMatch(/plan/);
});

test('the plan’s own parts take precedence, and a version 1 plan is refused', () => {
  const own = { id: 'own', run: 'own "$PERENNIAL_DATABASES"', timeoutMs: 1 };
  expect(resolve(fileWith(), { recipe: { migrate: [own] }, invariants: [] }).plan).toMatchObject({
    recipe: { migrate: [own], apply: [{ id: 'install' }] },
    invariants: [],
  });
  expect(resolve(fileWith(), { recipe: { backup: own } }).faults).toMatchObject([
    { path: '/recipe/restoreCheck' },
  ]);
  expect(resolve(fileWith(), { version: 1 }).faults).toMatchObject([{ path: '/version' }]);
});

test.each([
  ['echo "$PERENNIAL_DB_NAME"', /^(.*\n)?erp\n(.*\n)?erp_002\n$/],
  ['echo $PERENNIAL_DATABASES', /^erp erp_002\n$/],
])('the migration %s reaches each covered database once', (migrate, output) => {
  const [{ run }] = resolve(fileWith({ migrate })).plan.recipe.migrate;
  const env = { PERENNIAL_DATABASES: 'erp\nerp_002', DATABASE_URL: 'postgres://a@localhost/erp' };
  expect(execFileSync('/bin/bash', ['--norc', '-ec', run], { env, encoding: 'utf8' })).toMatch(output);
});

test('without a product file, the error says so, and the example’s own steps work', () => {
  const { parsePlan } = resolvingReader([]);
  expect(parsePlan(example('upgrade')).faults).toContainEqual(
    expect.objectContaining({ path: '/release/product', message: expect.stringContaining('product apply') }),
  );
  const uncommented = example('upgrade').replace(/^# data:.*/ms, (rest) => rest.replaceAll(/^# /gm, ''));
  expect(parsePlan(uncommented).plan.recipe.snapshot.undo).toContain('pg_restore');
  expect(parseUnresolvedPlan(uncommented)).toHaveProperty('plan');
  expect(parseUnresolvedPlan(example('upgrade').replace('risk: normal', 'risk: no')).faults).toMatchObject([
    { path: '/risk' },
  ]);
});

test('the product replaces built-in items, and a site’s own settings replace the product’s', () => {
  const product = {
    file: fileWith({}, { security: { accounts: 'product', checks: [{ id: 'x', query: 'product' }] } }),
  };
  const jobs = (checklist) => checklistWith(checklist, product).filter(({ id }) => id === 'failed-jobs');
  const own = [{ id: 'failed-jobs', kind: 'backup-age' }];
  expect([jobs(defaultChecklist), jobs([]), jobs(own)]).toEqual([
    product.file.checklist,
    product.file.checklist,
    own,
  ]);
  const settings = securityWith({ everyDays: 9, checks: [{ id: 'x', query: 'site' }] }, product);
  expect(settings.accounts).toBe('product');
  expect(queriesOf(settings).filter(({ id }) => id === 'x')).toEqual([{ id: 'x', query: 'site' }]);
});

test.each([
  [{}, 'secret:SITE'],
  [{ DATABASE_URL: 'secret:LOCAL' }, 'secret:LOCAL'],
  [{ PGDATABASE: 'erp' }, undefined],
])('with the variables %j, DATABASE_URL is %s', (env, url) => {
  expect(
    withDatabaseUrl({ connection: 'secret:SITE', target: { kind: 'script', env } }).target.env.DATABASE_URL,
  ).toBe(url);
});

import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkHouse, workspacesOf } from './check.ts';
import { checkFile, checkManifest, type Workspace } from './imports.ts';
import { layers } from './layers.ts';

const root = resolve(import.meta.dirname, '../../../..');
const dirs: Record<string, string> = {
  domain: 'packages/domain',
  store: 'packages/store',
  cli: 'packages/cli',
  definitions: 'workflows/definitions',
  activities: 'workflows/activities',
  worker: 'workflows/worker',
  intake: 'services/intake',
  console: 'services/console',
  bench: 'test/bench',
};

const aWorkspace = (
  name: string,
  dependencies: string[] = [],
  devDependencies: string[] = [],
): Workspace => ({
  name,
  dir: dirs[name] ?? `packages/${name}`,
  dependencies,
  devDependencies,
});

const broken = (name: string, file: string, source: string, dependencies: string[] = []) => {
  const ws = aWorkspace(name, dependencies);
  return checkFile(ws, `${ws.dir}/${file}`, source).map((v) => v.rule);
};

describe('a violating file is red', () => {
  test.each([
    ['domain', 'src/x.ts', 'const x = { a, ...{ b, c } };', /list its items/],
    ['domain', 'src/x.test.ts', 'run(...[a, b]);', /list its items/],
    ['console', 'src/x.tsx', 'const x = <Row {...{ a, b }} />;', /list its items/],
    ['domain', 'src/x.ts', `import { a } from '@perennial/store/open';`, /domain may import messages/],
    ['store', 'src/x.ts', `import { a } from '@perennial/temporal/client';`, /store may import domain/],
    ['store', 'src/x.ts', `export * from '@perennial/compose/zh';`, /store may import domain/],
    ['store', 'src/x.ts', `const a = await import('@perennial/compose/zh');`, /store may import domain/],
    ['store', 'src/x.ts', `type A = import('@perennial/compose/zh').A;`, /store may import domain/],
    ['store', 'src/x.ts', `import { a } from '../../domain/src/errors.ts';`, /must not leave its workspace/],
    ['store', 'src/x.ts', `import { a } from '@perennial/store/open';`, /relative paths/],
    ['intake', 'src/features/desk/a/x.ts', `import { b } from '../b/find.ts';`, /through its index.ts/],
    ['intake', 'src/x.ts', `import { a } from '@perennial/testkit/stack/start';`, /only tests may/],
    [
      'intake',
      'src/x.ts',
      `import { a } from '@perennial/definitions/desk/ticket/workflow';`,
      /contract.ts only/,
    ],
    ['intake', 'src/x.ts', `import { a } from '@perennial/connectors/registry';`, /intake may import/],
    ['intake', 'src/x.ts', `import mongoose from 'mongoose';`, /only store may/],
    ['intake', 'src/x.ts', `import { z } from 'zod';`, /name it in services\/intake\/package.json/],
    ['console', 'src/x.ts', `import { router } from '@perennial/reporting/router';`, /types of reporting/],
    ['cli', 'src/x.ts', `import { open } from '@perennial/store/open';`, /cli may import domain/],
    [
      'definitions',
      'src/t/workflow.ts',
      `import { s } from '@perennial/domain/desk/ticket/schema';`,
      /rules modules/,
    ],
    [
      'definitions',
      'src/t/workflow.ts',
      `import { a } from '@perennial/activities/create';`,
      /definitions may import/,
    ],
    [
      'definitions',
      'src/t/workflow.ts',
      `import { readFileSync } from 'node:fs';`,
      /no Node in the workflow sandbox/,
    ],
    ['definitions', 'src/t/workflow.ts', `import { z } from 'zod';`, /nothing else/],
    [
      'definitions',
      'src/t/state.ts',
      `import { condition } from '@temporalio/workflow';`,
      /knows nothing of Temporal/,
    ],
    ['domain', 'src/sla/rules.ts', `import { z } from 'zod';`, /nothing but types/],
    ['domain', 'src/sla/rules.ts', `import { levels } from '../ticket/rules.ts';`, /nothing but types/],
    ['domain', 'src/sla/rules.ts', `import { type Level } from '../ticket/rules.ts';`, /nothing but types/],
    ['domain', 'src/sla/rules.ts', `import type { T } from '../ticket/schema.ts';`, /nothing but types/],
    ['intake', 'src/x.ts', `const port = process.env.PORT;`, /env.ts/],
    ['intake', 'src/x.ts', `const port = process['env'].PORT;`, /env.ts/],
    ['intake', 'src/x.ts', `const { env } = process;`, /env.ts/],
    ['intake', 'src/x.ts', `import { env } from 'node:process';`, /env.ts/],
    ['features', 'src/a/x.ts', 'await deps.store.approvals.request(scope, draft);', /call requestSignature/],
    ['features', 'src/a/x.ts', `approvals['request'](scope, draft);`, /call requestSignature/],
    ['features', 'src/a/x.ts', 'const { request: ask } = store.approvals;', /call requestSignature/],
    ['features', 'src/a/x.ts', 'const f = ({ approvals: { request } }) => 1;', /call requestSignature/],
    [
      'features',
      'src/a/x.ts',
      `import { a } from '@perennial/store/platform/approval/request';`,
      /call requestSignature/,
    ],
    ['feature-kit', 'src/gate/follow.ts', 'store.approvals.request(scope, draft);', /call requestSignature/],
    ['bench', 'ticket/baseline.ts', `import { a } from '@perennial/temporal/ids';`, /nothing of ours/],
  ])('%s %s: %s', (name, file, source, rule) => {
    const declared = name === 'intake' ? ['mongoose'] : ['zod', '@temporalio/workflow'];
    const rules = broken(name, file, source, declared);
    expect(rules.join('\n')).toMatch(rule);
  });
});

describe('what the design allows is green', () => {
  test.each([
    ['domain', 'src/sla/rules.ts', `import type { Level } from '../ticket/rules.ts';`],
    ['store', 'src/x.ts', `import { DomainError } from '@perennial/domain/errors';`],
    ['store', 'src/x.ts', `import mongoose from 'mongoose';`],
    ['feature-kit', 'src/gate/request.ts', 'store.approvals.request(scope, draft);'],
    ['features', 'src/testing/x.ts', 'store.approvals.request(scope, draft);'],
    ['features', 'src/a/x.ts', 'store.approvals.get(scope, no); app.request(path);'],
    ['intake', 'src/x.ts', `import { ticketWorkflow } from '@perennial/definitions/desk/ticket/contract';`],
    ['intake', 'src/x.ts', `import { guardedFetch } from '@perennial/channels/guarded-fetch';`],
    ['intake', 'src/features/desk/a/x.ts', `import { b } from '../b/index.ts';`],
    ['intake', 'src/env.ts', `export const port = process.env.PORT;`],
    ['intake', 'src/x.ts', `const note = 'process.env'; // process.env`],
    ['intake', 'src/x.test.ts', `import { startStack } from '@perennial/testkit/stack/start';`],
    ['console', 'src/x.tsx', `import type { R } from '@perennial/reporting/router'; export const a = <b />;`],
    ['definitions', 'src/t/workflow.ts', `import { legalFrom } from '@perennial/domain/desk/ticket/rules';`],
    ['definitions', 'src/t/workflow.ts', `import type { ErrorCode } from '@perennial/domain/errors';`],
    ['definitions', 'src/t/workflow.ts', `import type { A } from '@perennial/activities/create';`],
    ['definitions', 'src/t/workflow.ts', `import { condition } from '@temporalio/workflow';`],
    [
      'worker',
      'src/deps.ts',
      `import { Worker } from '@temporalio/worker'; import { join } from 'node:path';`,
    ],
  ])('%s %s: %s', (name, file, source) => {
    expect(broken(name, file, source, ['mongoose', '@temporalio/workflow', '@temporalio/worker'])).toEqual(
      [],
    );
  });
});

describe('package.json', () => {
  test('a dependency on another layer is red', () => {
    const [violation] = checkManifest(aWorkspace('store', ['@perennial/temporal', 'mongoose']));
    expect(violation).toMatchObject({ where: 'packages/store/package.json', what: 'depends on temporal' });
  });

  test('types may be named for development only', () => {
    expect(checkManifest(aWorkspace('cli-kit', [], ['@perennial/reporting', '@perennial/testkit']))).toEqual(
      [],
    );
    expect(checkManifest(aWorkspace('cli-kit', ['@perennial/reporting']))).toHaveLength(1);
    expect(checkManifest(aWorkspace('cli', [], ['@perennial/store']))).toHaveLength(1);
  });

  test('a workspace nobody placed is red', () => {
    expect(checkManifest(aWorkspace('billing'))[0]?.rule).toContain('layers.ts');
  });
});

test('every workspace of this checkout has its layer, and every layer a workspace', () => {
  const names = workspacesOf(root)
    .filter((ws) => !ws.dir.startsWith('test/'))
    .map((ws) => ws.name);
  expect(names.sort()).toEqual(Object.keys(layers).sort());
});

// It parses every file, so its time grows with the repository.
test('this checkout keeps the rules', { timeout: 300_000 }, async () => {
  expect(await checkHouse(root)).toEqual([]);
});

test.each([
  'upgrade/agent/target',
  'upgrade/open-target',
  'probe/site',
  'checks/run',
  'database/link/through-agent',
  'gateway/gateway',
])('a site is reached only through the gateway: %s', (module) => {
  const source = `import { one } from '@perennial/connectors/${module}';`;
  const found = checkFile(aWorkspace('activities'), 'workflows/activities/src/one.ts', source);
  expect(found.map(({ rule }) => rule)).toEqual(
    module.startsWith('gateway') ? [] : ['reach a site through @perennial/connectors/gateway'],
  );
});

test.each([
  ["store.registers.list(scope, 'people', page)", 1],
  ["list(scope, 'people', { where: { customer } })", 1],
  ["store.registers.list(scope, 'sites', page)", 0],
  ["store.registers.get(scope, 'people', id)", 0],
])('recipients are not chosen from the stored register: %s', (source, count) => {
  expect(checkFile(aWorkspace('activities'), 'workflows/activities/src/one.ts', source)).toHaveLength(count);
});

test.each([
  ['training/api/read.ts', 'csv', 1],
  ['training/api/read.ts', 'workbook/cell', 1],
  ['training/api/read.ts', 'read-table', 0],
  ['delivery/upgrade/results/workbook.ts', 'workbook/cell', 0],
])('an importer reads sheets only through the column mapper: %s imports %s', (file, module, count) => {
  const source = `import { one } from '@perennial/tabular/${module}';`;
  expect(checkFile(aWorkspace('features'), `packages/features/src/${file}`, source)).toHaveLength(count);
});

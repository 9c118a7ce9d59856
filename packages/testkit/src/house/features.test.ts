import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { expect, test } from 'vitest';
import { featureRule } from './features.ts';

const modules = new Map([
  ['survey', ['training']],
  ['training', []],
]);
const ruleFor = (file, from) => featureRule(`packages/features/src/${file}`, from, modules);

test.each([
  ['desk/ticket/api/open.ts', '../../../billing/statement/rules.ts', /desk comes before billing/],
  ['platform/key/api.ts', '../../customers/register/rows.ts', /platform comes before customers/],
  ['customers/register/api.ts', '../../quality/survey/rules.ts', /only through a registry/],
  ['deps.ts', './quality/survey/rules.ts', /only through a registry/],
  ['quality/training/api.ts', '../survey/rules.ts', /add 'survey' to `uses`/],
  ['quality/survey/api.ts', '../../desk/ticket/api/open.ts', /api\/index.ts/],
  ['quality/survey/api.ts', '../training/api.ts', /api\/index.ts/],
])('%s may not import %s', (file, from, rule) => {
  expect(ruleFor(file, from)).toMatch(rule);
});

test.each([
  ['quality/survey/api.ts', '../training/rules.ts'],
  ['quality/survey/api.ts', '../../desk/ticket/api/index.ts'],
  ['desk/ticket/api.ts', '../../registry/hooks.ts'],
  ['registry/api.ts', '../quality/survey/api.ts'],
])('%s may import %s', (file, from) => {
  expect(ruleFor(file, from)).toBeUndefined();
});

test.each([
  'packages/features/src',
  'packages/domain/src',
  'packages/store/src',
  'packages/messages/src',
  'services/console/src/web/features',
  'workflows/activities/src',
  'workflows/definitions/src',
])('%s shows the areas, among at most 14 folders', (layer) => {
  const entries = readdirSync(join(rootOf(), layer), { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  expect(folders).toEqual(expect.arrayContaining(['platform', 'desk', 'delivery']));
  expect(folders.length).toBeLessThanOrEqual(14);
});

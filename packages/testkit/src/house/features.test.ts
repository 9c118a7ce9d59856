import { expect, test } from 'vitest';
import { featureRule } from './features.ts';

const modules = new Map([
  ['survey', ['training']],
  ['training', []],
]);
const ruleFor = (file, from) => featureRule(`packages/features/src/${file}`, from, modules);

test.each([
  ['ticket/api/open.ts', '../../survey/rules.ts', /only through a registry/],
  ['deps.ts', './survey/rules.ts', /only through a registry/],
  ['training/api.ts', '../survey/rules.ts', /add 'survey' to `uses`/],
  ['survey/api.ts', '../ticket/api/open.ts', /api\/index.ts/],
  ['survey/api.ts', '../training/api.ts', /api\/index.ts/],
])('%s may not import %s', (file, from, rule) => {
  expect(ruleFor(file, from)).toMatch(rule);
});

test.each([
  ['survey/api.ts', '../training/rules.ts'],
  ['survey/api.ts', '../ticket/api/index.ts'],
  ['ticket/api.ts', '../registry/hooks.ts'],
  ['registry/api.ts', '../survey/api.ts'],
])('%s may import %s', (file, from) => {
  expect(ruleFor(file, from)).toBeUndefined();
});

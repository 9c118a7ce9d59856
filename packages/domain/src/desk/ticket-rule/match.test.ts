import { expect, test } from 'vitest';
import { meetsConditions } from './match.ts';

test.each([
  ['event', 'unknown', { kind: 'opened', data: {} }, false],
  ['ticket', 'unknown', { kind: 'opened', data: {} }, true],
  ['event', 'stated', { kind: 'corrected', data: { values: { module: 'finance' } } }, true],
  ['event', 'stated', { kind: 'corrected', data: { values: { title: 'New' } } }, false],
])('a module rule on the %s, with the module %s, on %j matches: %s', (subject, module, event, matches) => {
  const rule = { subject, conditions: { modules: ['finance'] } };
  expect(meetsConditions({ module: 'finance', sources: { module } }, rule, event)).toBe(matches);
});

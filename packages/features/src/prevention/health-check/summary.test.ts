import { expect, test } from 'vitest';
import { healthCheckSummary } from './summary.ts';

const site = (...outcomes) => ({ items: outcomes.map((outcome) => ({ outcome })) });

test.each([
  ['half of the items', { results: [site('failed', 'inconclusive')] }, false],
  [
    'too few at one site',
    { results: [site('passed'), site('passed', 'inconclusive', 'inconclusive')] },
    true,
  ],
  ['only some sites', { results: [site('passed')], partial: true }, true],
])('with results for %s, the signer learns whether an obligation stays open', (_, check, staysOpen) => {
  const summary = JSON.stringify(healthCheckSummary({ no: 'HC-1001', customerName: 'Acme', ...check }));
  expect(summary.includes('completes no obligation')).toBe(staysOpen);
});

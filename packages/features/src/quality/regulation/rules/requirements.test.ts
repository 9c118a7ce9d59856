import { expect, test } from 'vitest';
import { traceRequirement } from './requirements.ts';

const spec = { key: 'UDI-1', customer: 'acme', tests: [{ id: 'scan' }] };
const site = { id: 'a', customer: 'acme' };

test.each([
  ['passed', {}],
  ['failed', { status: { passed: [], failed: ['UDI-1'] } }],
  ['untested', { status: undefined }],
  ['untested', { status: { passed: [], failed: [] } }],
  ['untested', { tested: [{ ...spec, tests: [] }] }],
  [undefined, { site: { ...site, customer: 'bohai' } }],
  [undefined, { site: { ...site, installed: [{ product: 'mes' }] } }],
])('the result is %s with %j', (result, over) => {
  const results = { site, status: { passed: ['UDI-1'], failed: [] }, tested: [spec], ...over };
  expect(traceRequirement('erp', spec, [results]).sites[0]?.result).toBe(result);
});

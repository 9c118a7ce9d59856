import { expect, test } from 'vitest';
import type { VersionPlan } from '../../customers/register/schema.ts';
import { driftsOf, siteVersions } from './versions.ts';

const at = (text: string): number => Date.parse(`${text}+08:00`);
const site = (version?: string, over: object = {}) => ({
  id: 'acme-shanghai',
  customer: 'acme',
  timeZone: 'Asia/Shanghai',
  ...(version === undefined ? {} : { installed: [{ product: 'erp', version }] }),
  ...over,
});
const plan = (version: string, on: string, over: Partial<VersionPlan> = {}): VersionPlan => ({
  id: `erp-${version}`,
  customer: 'acme',
  product: 'erp',
  version,
  on,
  ...over,
});
const plans = [plan('1.3.0', '2026-06-01'), plan('1.2.0', '2026-03-01')];
const noon = at('2026-04-01T12:00:00');

test.each([
  ['1.2.0', 'as-planned'],
  ['1.1.9', 'behind'],
  ['1.10.0', 'ahead'],
] as const)('%s is %s of a plan for 1.2.0, and what comes next is told', (version, state) => {
  const [found, ...more] = siteVersions(site(version), plans, noon);
  expect(more).toEqual([]);
  expect(found).toEqual({
    product: 'erp',
    installed: version,
    planned: { plan: 'erp-1.2.0', version: '1.2.0', on: '2026-03-01' },
    state,
    next: { plan: 'erp-1.3.0', version: '1.3.0', on: '2026-06-01' },
  });
  expect(driftsOf(site(version), [found ?? expect.fail('no version')])).toHaveLength(
    state === 'as-planned' ? 0 : 1,
  );
});

test('a plan holds from midnight at the site, wherever that is', () => {
  const state = (timeZone: string) =>
    siteVersions(site('1.2.0', { timeZone }), plans, at('2026-06-01T00:00:00'));
  expect(state('Asia/Shanghai')).toMatchObject([{ state: 'behind' }]);
  expect(state('Europe/Berlin')).toMatchObject([{ state: 'as-planned' }]);
});

test('rows for one site stand in place of those for all, there and nowhere else', () => {
  const rows = [...plans, plan('1.1.0', '2026-01-01', { id: 'stays', site: 'acme-shanghai' })];
  expect(siteVersions(site('1.1.0'), rows, noon)).toMatchObject([
    { state: 'as-planned', planned: { plan: 'stays' } },
  ]);
  expect(siteVersions(site('1.1.0', { id: 'acme-suzhou' }), rows, noon)).toMatchObject([{ state: 'behind' }]);
});

test('a product is missing only where it was planned for exactly this site', () => {
  expect(siteVersions(site(), plans, noon)).toEqual([]);
  const own = plan('1.0.0', '2026-01-01', { site: 'acme-shanghai' });
  expect(siteVersions(site(), [own], noon)).toMatchObject([{ state: 'missing' }]);
});

test('nothing is wrong where nothing is planned, for nobody or for another customer', () => {
  expect(siteVersions(site('9.9.9'), [plan('1.0.0', '2026-01-01', { customer: 'bohai' })], noon)).toEqual([
    { product: 'erp', installed: '9.9.9', state: 'unplanned' },
  ]);
});

import { expect, test } from 'vitest';
import { siteRow, type VersionPlan } from '../../customers/register/schema.ts';
import { versionPlan } from './plan.ts';

const site = (id: string, version: string) =>
  siteRow.parse({ id, name: id, customer: 'acme', installed: [{ product: 'erp', version }] });
const plan = (id: string, version: string, on: string, over: Partial<VersionPlan> = {}): VersionPlan => ({
  id,
  customer: 'acme',
  product: 'erp',
  version,
  on,
  ...over,
});

test('what comes when, by date, and how far each site is', () => {
  const sites = [site('shanghai', '1.2.0'), site('suzhou', '1.1.0'), site('lab', '1.0.0')];
  const plans = [
    plan('summer', '1.3.0', '2026-06-01', { note: { zh: '新报表', en: 'new reports' } }),
    plan('spring', '1.2.0', '2026-03-01'),
    plan('lab-stays', '1.0.0', '2026-01-01', { site: 'lab' }),
  ];
  const found = versionPlan(sites, plans, Date.parse('2026-04-01T12:00:00+08:00'));
  expect(
    found.map(({ plan: id, sites: of }) => [id, ...of.map(({ site: at, state }) => `${at} ${state}`)]),
  ).toEqual([
    ['lab-stays', 'lab done'],
    ['spring', 'shanghai done', 'suzhou late'],
    ['summer', 'shanghai coming', 'suzhou coming'],
  ]);
  expect(found[2]).toMatchObject({ note: { en: 'new reports' }, version: '1.3.0', on: '2026-06-01' });
});

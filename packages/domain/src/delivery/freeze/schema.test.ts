import { expect, test } from 'vitest';
import { siteRow } from '../../customers/register/schema.ts';
import { faultsOf } from '../../input/faults.ts';
import { freezeRow } from './schema.ts';

const freeze = (when: object) => ({ id: 'f', name: { zh: '封网', en: 'Freeze' }, when });
const faults = (schema: typeof freezeRow | typeof siteRow, value: unknown): string[] => {
  const parsed = schema.safeParse(value, { reportInput: true });
  return parsed.success ? [] : faultsOf(parsed.error).map(({ path, code }) => `${path} ${code}`);
};

test.each([
  { kind: 'span', from: '2026-02-16', to: '2026-02-16' },
  { kind: 'span', from: '2026-02-16T18:00:00+08:00', to: '2026-02-17T00:00:00Z' },
  { kind: 'month-end', calendar: 'cn-office', before: 3 },
  { kind: 'holidays', calendar: 'cn-office' },
])('%j holds', (when) => expect(faults(freezeRow, freeze(when))).toEqual([]));

test.each<[object, string]>([
  [{ kind: 'span', from: '2026-02-17', to: '2026-02-16' }, '/when/to order'],
  [{ kind: 'span', from: '2026-02-30', to: '2026-03-01' }, '/when/from date'],
  [{ kind: 'span', from: '2026-02-16', to: '2026-02-17T00:00:00Z' }, '/when/to form'],
  [{ kind: 'month-end', calendar: 'cn-office' }, '/when/before empty'],
  [{ kind: 'holidays', calendar: 'cn-office', minDays: 0 }, '/when/minDays too_small'],
])('%j is refused', (when, fault) => expect(faults(freezeRow, freeze(when))).toContain(fault));

const site = (over: object = {}) => ({ id: 's', name: 'S', customer: 'acme', ...over });

test('a site as it was written before has no new field', () => {
  expect(siteRow.parse(site())).toEqual({ ...site(), timeZone: 'Asia/Shanghai', modules: [] });
});

test.each<[object, string]>([
  [{ maintenance: {} }, '/maintenance empty'],
  [
    { maintenance: { weekly: [{ days: [], from: '22:00', to: '04:00' }] } },
    '/maintenance/weekly/0/days too_small',
  ],
  [
    { maintenance: { extra: [{ from: '2026-01-02T00:00:00Z', to: '2026-01-01T00:00:00Z' }] } },
    '/maintenance/extra/0/to order',
  ],
  [{ installed: [{ product: 'erp', version: 'eight' }] }, '/installed/0/version version'],
  [
    {
      platforms: [
        { name: 'debian', version: '12' },
        { name: 'debian', version: '13' },
      ],
    },
    '/platforms/1/name duplicate',
  ],
])('a site with %j is refused', (over, fault) => expect(faults(siteRow, site(over))).toContain(fault));

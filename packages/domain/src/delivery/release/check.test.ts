import { expect, test } from 'vitest';
import { checkRelease } from './check.ts';

const file = (over: object = {}) => ({
  product: 'erp',
  version: '1.3.0',
  kind: 'feature',
  title: { zh: '批次追溯', en: 'Lot tracing' },
  notes: { zh: '说明', en: 'Notes' },
  from: '>=1.0.0 <1.3.0',
  ...over,
});
const faultsIn = (value: unknown): string[] => {
  const checked = checkRelease(value);
  return 'errors' in checked ? checked.errors.map(({ path, code }) => `${path} ${code}`) : [];
};

test('the least that is written makes a release, and lists are empty', () => {
  expect(checkRelease(file())).toMatchObject({ release: { state: 'released', platforms: [], training: [] } });
});

test.each<[object, string]>([
  [{ version: '1.3.' }, '/version version'],
  [{ version: 1.3 }, '/version invalid_type'],
  [{ version: '1.3.0+7' }, '/version version'],
  [{ from: 'older' }, '/from range'],
  [{ kind: 'hotfix' }, '/kind invalid_value'],
  [{ title: {} }, '/title/en missing'],
  [{ artefacts: [{ name: 'erp.tar', sha256: 'ABC' }] }, '/artefacts/0/sha256 invalid_format'],
  [{ dependsOn: [{ product: 'erp', range: '*' }] }, '/dependsOn/0/product self'],
  [
    {
      platforms: [
        { name: 'debian', range: '12' },
        { name: 'debian', range: '13' },
      ],
    },
    '/platforms/1/name duplicate',
  ],
  [{ training: ['lots', 'lots'] }, '/training/1 duplicate'],
  [{ form: '*' }, '/form unknown'],
])('%j is refused at %s', (over, fault) => {
  expect(faultsIn(file(over))).toEqual([fault]);
});

test('all faults come at once', () => {
  const value = file({ version: 'one', from: 'older', training: ['a', 'a'] });
  expect(faultsIn(value)).toEqual(['/version version', '/from range', '/training/1 duplicate']);
});

import { accessMatrix } from '@perennial/domain/access/matrix';
import { expect, test } from 'vitest';
import { menuFor, pagesFor } from './pages.ts';

const may = accessMatrix.map(({ action }) => action);

test.each([
  ['staff', undefined, 9],
  ['customers', 'acme', 5],
])('the menu of %s is short, and no shortcut opens two pages', (_, customer, max) => {
  expect(menuFor({ customer, may }).length).toBeLessThanOrEqual(max);
  const keys = pagesFor({ customer, may }).flatMap(({ key }) => key ?? []);
  expect(keys).toEqual([...new Set(keys)]);
});

test('an entry opens the first page that the user may read, and is hidden if there is none', () => {
  expect(menuFor({ may: ['recovery.read'] })).toMatchObject([{ to: '/prevention?tab=backups' }]);
});

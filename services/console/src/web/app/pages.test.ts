import { accessMatrix } from '@perennial/domain/platform/access/matrix';
import { loadConsoleMessages } from '@perennial/messages/console';
import { expect, test } from 'vitest';
import { menuFor, pagesFor } from './pages.ts';
import { isInMenu } from './short-menu.ts';
import { subpagesFor } from './subpages.ts';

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

test('the palette finds the tabs and sections that the user may open', async () => {
  const t = await loadConsoleMessages('zh-CN');
  const find = (user, text) => subpagesFor(user, t, 'zh-CN').filter(({ label }) => label.includes(text));
  expect(find({ may }, '自动规则')).toMatchObject([{ to: '/saved-replies?tab=rules' }]);
  expect(find({ may }, '对账单')).toMatchObject([{ to: '/contracts' }]);
  expect(find({ may, customer: 'acme' }, '自动规则')).toEqual([]);
  expect(find({ may: ['contract.read'] }, '对账单')).toEqual([]);
});

test('the short menu follows the contracts, and the palette still has every page', () => {
  const namesFor = (services) =>
    pagesFor({ may })
      .filter((page) => isInMenu({ services }, page))
      .map(({ name }) => name);
  expect(namesFor([])).toHaveLength(12);
  expect(namesFor([])).not.toContain('upgrades');
  expect(namesFor(['maintenance'])).toContain('upgrades');
  expect(namesFor(undefined)).toHaveLength(pagesFor({ may, services: [] }).length);
});

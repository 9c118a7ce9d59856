import { expect, test } from 'vitest';
import { namesProduction, namesSite } from './test-system.ts';

test.each(['生产系统', '无锡工厂正式账套', 'ERP-PROD', '无', '-'])('%s is no test system', (name) => {
  expect(namesProduction(name)).toBe(true);
});

test.each(['生产库副本', '999 账套', 'pre-prod', 'Delivery sandbox'])('%s may be one', (name) => {
  expect(namesProduction(name)).toBe(false);
});

test('a site is recognised despite spaces and case', () => {
  const site = { id: 'bohai-test', name: '渤海测试账套' };
  expect(['渤海 测试账套', 'Bohai Test', '渤海'].map((name) => namesSite(name, site))).toEqual([
    true,
    true,
    false,
  ]);
});

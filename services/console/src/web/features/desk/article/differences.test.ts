import { expect, test } from 'vitest';
import { differences } from './differences.ts';

const changed = (before, after) =>
  differences(before, after)
    .filter(({ kind }) => kind !== 'same')
    .map(({ kind, text }) => `${kind} ${text}`);

test('marks Chinese by character and English by word', () => {
  expect(changed('重启打印服务', '重启标签服务')).toEqual(['removed 打印', 'added 标签']);
  expect(changed('Restart the printer', 'Restart the printers')).toEqual([
    'removed printer',
    'added printers',
  ]);
});

test('a long rewritten text still gives both versions whole', () => {
  const [before, after] = ['甲\n'.repeat(20_000), '乙乙\n'.repeat(15_000)];
  const parts = differences(before, after);
  const without = (left) => parts.map(({ kind, text }) => (kind === left ? '' : text)).join('');
  expect([without('added'), without('removed')]).toEqual([before, after]);
});

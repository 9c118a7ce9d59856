import { expect, test } from 'vitest';
import { label, labelOrId } from './labels.ts';

test('names an enum value in each language', () => {
  expect(label('en', 'ticketState', 'waiting')).toBe('On hold');
  expect(label('zh-CN', 'ticketState', 'waiting')).toBe('已挂起');
});

test.each(['gmp-report', 'constructor', ''])('returns the unknown id "%s" unchanged', (id) => {
  expect(labelOrId('zh-CN', 'clock', id)).toBe(id);
});

import { expect, test } from 'vitest';
import { pseudo } from './pseudo.ts';

test('marks the text and makes it at least 30% longer', () => {
  expect(pseudo('2 h left')).toMatch(/^⟦2 h léft·+⟧$/);
  expect(pseudo('Board').length).toBeGreaterThan('Board'.length * 1.3);
});

test('a nested text grows only once', () => {
  expect(pseudo(`${pseudo('2 h')} left`)).toBe(pseudo('2 h left'));
});

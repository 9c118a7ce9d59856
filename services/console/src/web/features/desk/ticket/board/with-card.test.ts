import { expect, test } from 'vitest';
import type { Column } from './lanes.ts';
import { withCard } from './with-card.ts';

type Card = Column['cards'][number];

const card = (no: string, toBreachMs: number, over: Partial<Card> = {}): Card => ({
  no,
  customer: 'acme',
  type: 'incident',
  state: 'new',
  level: 'P1',
  title: no,
  site: 's',
  module: 'm',
  openedAt: '',
  updatedAt: '',
  rev: 1,
  next: [],
  clocks: [],
  urgent: { clock: 'response', toBreachMs },
  ...over,
});
const columns: Column[] = [
  { state: 'new', total: 7, cards: [card('T-1', 10), card('T-2', 20)] },
  { state: 'triaged', total: 2, cards: [card('T-3', 5), card('T-4', 50)] },
];
const shown = (after: Column[]) => after.map(({ total, cards }) => [total, ...cards.map(({ no }) => no)]);

test('a card moves to its new column, among those that breach before and after it', () => {
  const moved = card('T-1', 10, { state: 'triaged', rev: 2 });
  expect(shown(withCard(columns, moved, {}))).toEqual([
    [6, 'T-2'],
    [3, 'T-3', 'T-1', 'T-4'],
  ]);
});

test('what is closed, or is not asked for, leaves the board', () => {
  expect(shown(withCard(columns, card('T-1', 10, { state: 'closed' }), {}))[0]).toEqual([6, 'T-2']);
  expect(shown(withCard(columns, card('T-1', 10, { level: 'P3' }), { level: ['P1'] }))[0]).toEqual([
    6,
    'T-2',
  ]);
});

test('a paused ticket stands last, and an older word changes nothing', () => {
  const { urgent: _, ...paused } = card('T-1', 10);
  expect(shown(withCard(columns, paused, {}))[0]).toEqual([7, 'T-2', 'T-1']);
  expect(withCard(columns, card('T-1', 10, { state: 'closed', rev: 0 }), {})).toBe(columns);
});

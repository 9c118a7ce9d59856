import { expect, test } from 'vitest';
import { type Column, lanesOf } from './lanes.ts';

const card = (no: string, customer: string): Column['cards'][number] => ({
  no,
  customer,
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
});
const columns: Column[] = [
  { state: 'new', total: 9, cards: [card('T-1', 'bohai'), card('T-2', 'acme')] },
  { state: 'triaged', total: 1, cards: [card('T-3', 'acme')] },
];

test('without lanes the board is one row, as it came', () => {
  expect(lanesOf(columns, undefined)).toEqual([{ columns }]);
});

test('each customer has a row with every column, its own cards in it', () => {
  const lanes = lanesOf(columns, 'customer');
  expect(lanes.map(({ customer }) => customer)).toEqual(['acme', 'bohai']);
  const cards = lanes.map((lane) => lane.columns.map((column) => column.cards.map(({ no }) => no)));
  expect(cards).toEqual([
    [['T-2'], ['T-3']],
    [['T-1'], []],
  ]);
  expect(lanes[1]?.columns.map(({ total }) => total)).toEqual([1, 0]);
});

import { expect, test } from 'vitest';
import { doubtOf, proposalsOf, recurrencesOf } from './detect.ts';

const incident = (no, over = {}) => ({
  no,
  title: no,
  customer: 'acme',
  site: 'plant',
  module: 'inventory',
  class: 'data',
  level: 'P3',
  openedAt: 10,
  ...over,
});
const problem = (incidents, over = {}) => ({
  no: 'PB-1',
  key: 'k',
  state: 'investigating',
  excluded: [],
  incidents,
  ...over,
});
const proposed = (recent, known = []) =>
  proposalsOf(recent, known).map(
    ({ origin, joins, incidents }) => `${joins ?? origin} ${incidents.map(({ no }) => no)}`,
  );

test('three incidents of one fault are one proposal, and unclassified ones are none', () => {
  expect(proposed([incident('a'), incident('b'), incident('c', { site: 'depot' })])).toEqual([]);
  expect(proposed([incident('a'), incident('b', { level: 'P1' }), incident('c')])).toEqual([
    'recurring a,b,c',
  ]);
  expect(proposed(['a', 'b', 'c'].map((no) => incident(no, { class: undefined })))).toEqual([]);
});

test('each P1 is proposed once, and those of one major incident together', () => {
  const p1 = (no, majorIncident?) => incident(no, { level: 'P1', class: undefined, majorIncident });
  expect(proposed([p1('a'), p1('b'), p1('c', 'MI-1'), p1('d', 'MI-1')])).toEqual(['p1 a', 'p1 b', 'p1 c,d']);
  expect(proposed([p1('a')], [problem([p1('a')], { state: 'dismissed' })])).toEqual([]);
  const other = { ...p1('d', 'MI-1'), customer: 'bohai' };
  expect(proposed([other], [problem([p1('c', 'MI-1')])])).toEqual(['PB-1 d']);
  expect(proposed([other], [problem([p1('c', 'MI-1')], { statement: 'For Acme' })])).toEqual(['p1 d']);
});

test('an incident joins the problem about its fault, unless it was unlinked from it', () => {
  expect(proposed([incident('b'), incident('c')], [problem([incident('a')], { excluded: ['c'] })])).toEqual([
    'PB-1 b',
  ]);
});

test('without evidence the check is inconclusive', () => {
  const linked = [incident('a', { openedAt: 0 })];
  const observed = problem(linked, { observation: { from: 5 }, excluded: ['other cause'] });
  const since = [incident('again'), incident('other cause'), incident('elsewhere', { site: 'depot' })];
  expect(recurrencesOf(observed, linked, since).map(({ no }) => no)).toEqual(['again']);
  const seen = { underContract: true, active: true };
  expect(doubtOf(observed, linked, [incident('b', { class: 'code' })], seen)).toBeUndefined();
  expect(doubtOf(observed, linked, [incident('b', { class: undefined })], seen)).toBe('unclassified');
  expect(doubtOf(observed, linked, [], { ...seen, active: false })).toBe('noActivity');
  expect(doubtOf(observed, linked, [], { ...seen, underContract: false })).toBe('noContract');
});

test.each(['site', 'module'])('an unknown %s is no common fault, and may hide a recurrence', (field) => {
  const unknown = ['a', 'b', 'c'].map((no) => incident(no, { [field]: '?' }));
  expect(proposed(unknown)).toEqual([]);
  expect(doubtOf(problem([]), [incident('d')], unknown, { underContract: true, active: true })).toBe(
    'unclassified',
  );
});

import { expect, test } from 'vitest';
import { bytesOf, inParts, joined, maxPayloadBytes, sinceOf } from './rules.ts';

const bytes = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));
const items = (count: number, text: string) => Array.from({ length: count }, (_, i) => ({ i, text }));

test.for(['', 'a\u007f\u0080', '\u07ff\u0800', '物料 é 📦', '\ud800'])(
  'the size of %j is that of its UTF-8',
  (text) => {
    expect(bytesOf(text)).toBe(bytes(text));
  },
);

test('a small record is not split', () => {
  const small = { record: { tables: items(10, 'x') }, events: [] };
  expect(inParts(small)).toEqual([small]);
  expect(joined(small, [])).toBe(small);
});

test('a large record is split within the limit and rejoined unchanged', () => {
  const whole = {
    record: {
      before: Object.fromEntries(Array.from({ length: 900 }, (_, i) => [`check-${i}`, 'v'.repeat(90)])),
      no: 'M-1',
      tables: items(200, '表'.repeat(63)),
      blockers: items(900, '"因"'.repeat(60)),
    },
    events: items(300, '\u0001'.repeat(50)),
    done: ['a', 'b'],
  };
  const before = JSON.stringify(whole);
  const [first, ...parts] = inParts(whole);
  expect(parts.length).toBeGreaterThan(5);
  for (const one of [first, ...parts]) expect(bytes(one)).toBeLessThanOrEqual(maxPayloadBytes);
  expect(first.done).toEqual(['a', 'b']);
  expect(joined(first, parts)).toEqual(whole);
  expect(Object.keys(joined(first, parts).record.before)).toEqual(Object.keys(whole.record.before));
  expect(JSON.stringify(whole)).toBe(before);
});

test('items that the receiver has are sent as references', () => {
  const tables = items(200, '表'.repeat(63));
  const blockers = items(300, 'why'.repeat(99));
  const whole = { rev: 7, record: { tables, blockers }, events: [] };
  const next = structuredClone(whole);
  next.record.blockers.splice(100, 1);
  next.record.blockers.push({ i: 300, text: 'another' });
  next.record.tables[50] = { i: 50, text: 'changed' };
  const sent = inParts(next, { rev: 7, whole });
  expect(bytes(sent)).toBeLessThan(1_000);
  const [first, ...parts] = sent;
  expect(sinceOf(parts)).toBe(7);
  expect(joined(first, parts, whole)).toEqual(next);
  expect(() => joined(first, parts)).toThrow('revision 7 is needed');
});

test('rejects a part for a missing list', () => {
  expect(() => joined({ a: 1 }, [{ at: ['b'], items: [] }])).toThrow('there is nothing at b');
});

import { expect, test } from 'vitest';
import { editYaml, readYaml } from './edit.ts';
import { parseFile } from './parse.ts';

const text = `# head
name: old # why
codes: { 1: a, 2: b }
unless: { null: { from: lot } }
first: &shared { every: 4h }
second: *shared
tables:
  - name: a
  # about b
  - name: b
    to: x # guessed
`;
const before = readYaml(text);

test('an unchanged value leaves the text as it is', () => {
  expect(editYaml(text, before, { ...before, absent: undefined })).toBe(text);
});

test.each([
  { name: '批次: "FEFO"\n# no comment\n- no list' },
  { name: '1.10' },
  { codes: { 1: 'c', '01': 'd' } },
  { unless: { null: { from: 'udi' } } },
  { first: { every: '8h' } },
  { first: undefined },
  { second: { every: '8h' } },
  {
    tables: [
      { name: 'b', to: 'y' },
      { name: 'c', value: null },
    ],
  },
])('%j is what the service reads afterwards, and every comment stays', (change) => {
  const after = { ...before, ...change };
  const written = editYaml(text, before, after);
  expect(parseFile(written, false)).toEqual({ value: after, lineOf: expect.any(Function) });
  for (const comment of ['# head', '# why', '# about b', '# guessed']) expect(written).toContain(comment);
});

test('a shorthand stays until its value changes', () => {
  const expanded = { stop: { run: 'a' }, start: { run: 'b' } };
  expect(editYaml('stop: a\nstart: b\n', expanded, { ...expanded, start: { run: 'c' } })).toBe(
    'stop: a\nstart:\n  run: c\n',
  );
});

test.each(['a: [', '- a', 'a: 1\na: 2'])('%j is refused', (broken) => {
  expect(() => readYaml(broken)).toThrow();
});

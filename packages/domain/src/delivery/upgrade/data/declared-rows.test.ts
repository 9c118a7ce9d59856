import { expect, test } from 'vitest';
import { declarationOf, undeclared } from './declared-rows.ts';
import { whenUndone } from './expectation.ts';
import { mergeNames } from './names.ts';
import { draftLines } from './text.ts';

const deleting = (deleted, before, added = 0) => [
  {
    name: 'menu',
    kind: 'rows',
    before,
    now: before - deleted + added,
    columns: [],
    reshaped: [],
    counts: { added, changed: 0, deleted, columns: [] },
  },
];
const allows = (declared, ...counts) => undeclared(deleting(...counts), declared).length === 0;

test.each([
  [1, 3, 10, 2],
  [1, 3, 10_000, 200],
  [1, 200, 200, 2],
  [1, 1_000_000, 1_000_000, 10],
  [20, 200, 5_000, 1_000],
  [150, 200, 1_000, 900],
])('after a rehearsal deletes %d of %d rows, a table of %d may lose %d', (deleted, before, size, limit) => {
  const draft = declarationOf(deleting(deleted, before), {});
  expect([allows(draft, limit, size), allows(draft, limit + 1, size)]).toEqual([true, false]);
});

test('signers read the widest limit of the rehearsal’s databases', () => {
  const draft = mergeNames(...[deleting(1, 200), deleting(4, 8_000)].map((one) => declarationOf(one, {})));
  expect(draftLines(draft)).toMatchObject([
    { message: expect.stringContaining('up to 8 rows of menu, or 1% ') },
  ]);
});

test('a draft narrows neither a written declaration nor an undo', () => {
  const written = { rowsDeleted: ['me*'] };
  expect(allows(mergeNames(written, declarationOf(deleting(1, 200, 1), written)), 180, 200)).toBe(true);
  expect(allows(whenUndone(declarationOf(deleting(1, 200), {}), false), 50, 200, 50)).toBe(true);
});

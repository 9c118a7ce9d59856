import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { divide } from './shard.ts';

const timedFiles = fc
  .array(fc.integer({ min: 1, max: 600 }), { minLength: 1, maxLength: 60 })
  .map((durations) => durations.map((seconds, i) => ({ path: `${i}.test.ts`, seconds })));
const counts = fc.integer({ min: 1, max: 9 });
const secondsOf = (files) => files.reduce((sum, { seconds }) => sum + seconds, 0);

test('every file is in exactly one piece, whatever order the files were found in', async () => {
  await fc.assert(
    fc.property(timedFiles, counts, (files, count) => {
      const pieces = divide(files, count);
      expect(pieces).toHaveLength(count);
      expect(pieces.flat()).toHaveLength(files.length);
      expect(new Set(pieces.flat())).toEqual(new Set(files));
      expect(divide(files.toReversed(), count)).toEqual(pieces);
    }),
  );
});

test('moving a file to another piece would not make the longest piece shorter', async () => {
  await fc.assert(
    fc.property(timedFiles, counts, (files, count) => {
      const pieces = divide(files, count).toSorted((a, b) => secondsOf(b) - secondsOf(a));
      for (const { seconds } of pieces[0])
        expect(secondsOf(pieces.at(-1)) + seconds).toBeGreaterThanOrEqual(secondsOf(pieces[0]));
    }),
  );
});

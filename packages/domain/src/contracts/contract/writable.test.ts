import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { weakenedClauses } from '../concession/weakened.ts';
import { diffContracts } from './diff.ts';
import { contractFile } from './schema.ts';
import { anyFile, someFiles } from './testing/any-file.ts';
import { accepted, aFile } from './testing/files.ts';
import { writableFile } from './writable.ts';

test('the source of any contract is accepted again, as the same contract', async () => {
  await fc.assert(
    fc.property(anyFile, (file) => {
      const stored = accepted(file);
      const again = accepted(JSON.parse(JSON.stringify(writableFile(stored))));
      expect(again).toEqual(stored);
      expect(weakenedClauses(stored, again)).toEqual([]);
    }),
  );
});

test('every section of the file is generated, and appears in a diff', () => {
  const plain = aFile();
  const changed = someFiles(30)
    .flatMap((file) => diffContracts(accepted(plain), accepted(file)))
    .map(({ path }) => path.split('/')[1]);
  const optional = Object.keys(contractFile.shape).filter((key) => !(key.replace(/Ms$/, '') in plain));
  expect(optional.filter((key) => !changed.includes(key))).toEqual([]);
});

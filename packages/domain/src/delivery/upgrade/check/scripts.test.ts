import { expect, test } from 'vitest';
import { aRelease } from '../../release/testing/a-release.ts';
import { aPlan } from '../testing/a-plan.ts';
import { scriptFindings } from './scripts.ts';

const file = { name: 'erp.tar', sha256: '0'.repeat(64) };

test.each([
  ['tar -xf "$PERENNIAL_ARTEFACTS/erp.tar"', [], ['error']],
  ['tar -xf "$PERENNIAL_ARTEFACTS"/erp.tar', [file], ['warning']],
  ['apt-get install erp', [], []],
])('an installation by %s, when no file is uploaded (%#)', (run, artefacts, levels) => {
  const { recipe } = aPlan();
  const plan = aPlan({ version: 2, recipe: { ...recipe, apply: [{ ...recipe.apply[0], run }] } });
  expect(scriptFindings(plan, aRelease({ artefacts })).map(({ level }) => level)).toEqual(levels);
});

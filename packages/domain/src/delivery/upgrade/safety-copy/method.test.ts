import { expect, test } from 'vitest';
import { builtInSteps } from '../../site-data/steps.ts';
import { aPlan } from '../testing/a-plan.ts';
import { copyMethodOf } from './method.ts';

const { recipe } = aPlan();
const dated = '/b/erp-20270105-021500.dump';

test.each([
  [true, './backup', dated],
  [true, 'dump /b/$PERENNIAL_ATTEMPT', '/b/1'],
  [false, './backup', undefined],
  [false, './backup', '/b/1'],
  [false, './backup', '/b/erp-2027-01-05.dump'],
  [false, './backup', '2027-01-05T02:15:00+08:00'],
  [false, 'echo $PERENNIAL_ATTEMPT; dump /b/erp-$PERENNIAL_FROM', '/b/erp-1.0'],
  [false, 'echo $PERENNIAL_ATTEMPT; dump /disk1/erp', '/disk1/erp'],
  [false, 'dump $DIR/erp 2>log-$PERENNIAL_ATTEMPT', '/disk1/erp'],
  [false, './backup', dated, 'restore $(ls -t /b | head -1)'],
  [false, 'rm -f /b/*.dump; ./backup', dated],
  [false, './backup; ls -t /b/* | tail -n +2 | xargs rm', dated],
  [false, './backup; find /b -mtime +1 -delete', dated],
  [false, 'ln -sf "$(./backup)" /b/current', dated, 'restore /b/current'],
  [false, 'mv /b/new /b/old; ./backup', dated],
  [false, './backup | tee /b/current', dated],
  [true, './backup; test -n "$PERENNIAL_SAFETY_COPY" || rm /b/old', dated],
  [true, './erp-crm backup', dated],
])('rerun is %s for "%s", which printed %s', (mayRerun, run, location, undo = 'restore') => {
  const own = { ...recipe, backup: { ...recipe.backup, run }, snapshot: { ...recipe.snapshot, undo } };
  expect(copyMethodOf({ recipe: own }, 'U-1', [{ attempt: 1, location }]) !== undefined).toBe(mayRerun);
});

test('the built-in snapshot of a plan that was signed earlier runs unchanged, in another folder', () => {
  const current = builtInSteps({ folders: ['files'] }).snapshot;
  const snapshot = { ...current, run: current.run.replace(/.*PERENNIAL_SAFETY_COPY.*\n/, '') };
  expect(copyMethodOf({ recipe: { ...recipe, snapshot } }, 'U-1', [])).toMatchObject({
    step: snapshot,
    env: { PERENNIAL_UPGRADE: 'U-1/safety-copy' },
  });
});

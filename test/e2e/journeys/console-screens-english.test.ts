import { expect, test } from 'vitest';
import { barriersOn } from '../browser/look-over.ts';
import { roundTimeout, setUpScreens } from '../console/screen-round.ts';
import { setUpWorld } from '../console/world.ts';

const { checkScreens } = setUpScreens(setUpWorld());

test('no English screen violates WCAG in the dark scheme', { timeout: roundTimeout }, async () => {
  expect(await checkScreens('en', barriersOn, 'dark')).toEqual([]);
});

import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { lastPlanFor } from './draft.ts';

const [linux, windows] = [
  { id: 'linux', hasTarget: true },
  { id: 'windows', hasTarget: true, isWindows: true },
];
const byHand = { no: 'U-2', plan: { ...aManualPlan(), select: { sites: ['windows'] } } };
const scripted = { no: 'U-1', plan: aPlan() };

test.each([
  [linux, [byHand, scripted], 'U-1'],
  [linux, [byHand], undefined],
  [windows, [scripted, byHand], 'U-2'],
])('a draft for $id follows a plan for sites of its kind', (site, plans, no) => {
  expect(lastPlanFor([site], plans, { sites: [linux, windows] }, true)?.no).toBe(no);
});

// Generated from the features by `npm run generate`. Do not edit.
import { hooks as amendmentHooks } from '../amendment/hooks.ts';
import { hooks as annualReviewHooks } from '../annual-review/hooks.ts';
import { hooks as contractYearHooks } from '../contract-year/hooks.ts';
import { hooks as reportHooks } from '../report/hooks.ts';
import { hooks as revalidationHooks } from '../revalidation/hooks.ts';
import { hooks as trainingHooks } from '../training/hooks.ts';

export const hooks = [
  amendmentHooks,
  annualReviewHooks,
  contractYearHooks,
  reportHooks,
  revalidationHooks,
  trainingHooks,
];

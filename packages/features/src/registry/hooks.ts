// Generated from the features by `npm run generate`. Do not edit.
import { hooks as amendmentHooks } from '../contracts/amendment/hooks.ts';
import { hooks as annualReviewHooks } from '../customers/annual-review/hooks.ts';
import { hooks as contractYearHooks } from '../customers/contract-year/hooks.ts';
import { hooks as reportHooks } from '../contracts/report/hooks.ts';
import { hooks as revalidationHooks } from '../quality/revalidation/hooks.ts';
import { hooks as trainingHooks } from '../quality/training/hooks.ts';

export const hooks = [
  amendmentHooks,
  annualReviewHooks,
  contractYearHooks,
  reportHooks,
  revalidationHooks,
  trainingHooks,
];

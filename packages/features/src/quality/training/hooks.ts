import type { Hooks } from '../../hooks.ts';
import { requireKnown } from './actions/references.ts';
import { learningEntries, learningWork } from './queries/work.ts';

export const hooks: Hooks = {
  work: learningWork,
  sharedEntries: learningEntries,
  checkAffected: (store, scope, affects) => requireKnown(store, scope, { affects }),
};

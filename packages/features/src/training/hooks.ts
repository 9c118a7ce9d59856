import type { Hooks } from '../hooks.ts';
import { requireKnown } from './actions/references.ts';

export const hooks: Hooks = {
  checkAffected: (store, scope, affects) => requireKnown(store, scope, { affects }),
};

import type { NumberGuard } from '../platform/number/guard.ts';
import type { LocalRelay } from '../platform/start/port.ts';
import type { Collections } from './collections.ts';
import type { Transact } from './transaction.ts';

/** What a repository works with. */
export type StoreContext = {
  rows: Collections;
  transact: Transact;
  now: () => number;
  numbers?: NumberGuard;
  relay?: LocalRelay | undefined;
};

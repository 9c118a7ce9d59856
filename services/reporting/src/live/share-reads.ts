/** Everybody who looks at one board asks the same thing five times a second: one answer does for all who ask within a moment. */
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';

type Read = Store['tickets']['changedSince'];

const keptMs = 100;

/** What of a scope decides which tickets are there; who asks does not. */
const reachOf = ({ tenant, customer, period }: Scope) => [tenant, customer, period];

export const shareReads = (read: Read): Read => {
  const reads = new Map<string, ReturnType<Read>>();
  return (scope, since, limit) => {
    const key = JSON.stringify([reachOf(scope), since, limit]);
    const known = reads.get(key);
    if (known) return known;
    const answer = read(scope, since, limit);
    reads.set(key, answer);
    setTimeout(() => reads.delete(key), keptMs).unref();
    return answer;
  };
};

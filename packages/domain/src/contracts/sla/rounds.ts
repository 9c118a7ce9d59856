import type { Clock } from './rules.ts';

/** The clocks as reports count them: one for each round of a clock that restarts. */
export const allRounds = <C extends Pick<Clock, 'earlier' | 'breachedAt' | 'overrunMs'>>(
  clocks: readonly C[],
): C[] =>
  clocks.flatMap((clock) => {
    if (!clock.earlier) return [clock];
    const { earlier, ...latest } = clock;
    const { breachedAt: _at, overrunMs: _ms, ...shared } = latest;
    return [...earlier.map((round) => ({ ...shared, ...round })), latest] as unknown as C[];
  });

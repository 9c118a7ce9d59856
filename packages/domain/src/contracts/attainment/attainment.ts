/**
 * How many of the promises that came due were kept, per level, kind and clock. What the vendor agrees within itself
 * (OLA) or with suppliers is no promise to a customer: the kinds are never added up. Pure.
 */

import { levels } from '../../desk/ticket/rules.ts';
import { percentOf } from '../metrics/percent.ts';
import { clockKinds } from '../sla/policy/rules.ts';
import { clockNames } from '../sla/rules.ts';
import type { Attainment, ClockFigure, Outcome, PromiseCount } from './rules.ts';

/**
 * How one clock ended as seen at `now`; a cancelled clock counts nowhere. A clock whose due instant has come is breached
 * even where its workflow has not been able to write so yet.
 */
export const outcomeOf = (figure: ClockFigure | PromiseCount, now: number): Outcome | undefined => {
  switch (figure.state) {
    case 'cancelled':
      return undefined;
    case 'met':
    case 'breached':
      return figure.state;
    case 'running':
      return figure.dueAt !== null && now >= figure.dueAt ? 'breached' : 'running';
    case 'paused':
      return 'running';
  }
};

const position = (names: readonly string[], name: string): number => {
  const at = names.indexOf(name);
  return at === -1 ? names.length : at;
};

/** A promise with how it ended, or as many as `count` says. */
export type Decided = Pick<ClockFigure, 'level' | 'kind' | 'clock'> & { outcome: Outcome; count?: number };

/** One row per level, kind and clock that has at least one promise, in the order of levels, kinds and clock names. */
export const attainmentOf = (promises: readonly Decided[]): Attainment[] => {
  const rows = new Map<string, Attainment>();
  for (const { level, kind, clock, outcome, count = 1 } of promises) {
    const key = `${level}/${kind}/${clock}`;
    const row = rows.get(key) ?? { level, kind, clock, due: 0, met: 0, breached: 0, running: 0, pct: null };
    row[outcome] += count;
    rows.set(key, row);
  }
  return [...rows.values()]
    .map((row) => ({
      ...row,
      due: row.met + row.breached,
      pct: percentOf(row.met, row.met + row.breached),
    }))
    .sort(
      (a, b) =>
        position(levels, a.level) - position(levels, b.level) ||
        position(clockKinds, a.kind) - position(clockKinds, b.kind) ||
        position(clockNames, a.clock) - position(clockNames, b.clock),
    );
};

export const attainment = (figures: readonly (ClockFigure | PromiseCount)[], now: number): Attainment[] =>
  attainmentOf(
    figures.flatMap((figure) => {
      const outcome = outcomeOf(figure, now);
      return outcome === undefined ? [] : [{ ...figure, outcome }];
    }),
  );

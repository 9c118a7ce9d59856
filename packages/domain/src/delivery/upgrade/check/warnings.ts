/** Validation warnings shown to a plan's signers. Instants are epoch ms. */
import type { MayChange } from '../../site-data/rules.ts';
import type { PlanFinding } from './facts.ts';

export type PlanWarning = Omit<PlanFinding, 'level' | 'line'>;

export type PlanWarnings = {
  planHash: string;
  /** When the plan was validated. */
  at: number;
  /** Counts all warnings; `items` has the first 200. */
  total: number;
  items: PlanWarning[];
  /** What the rehearsal changed beyond the release's declaration. The plan's signatures cover it. */
  mayChange?: MayChange;
};

/** Keeps the list readable: a fleet of thousands may have a warning per site. */
const maxWarnings = 200;

export const warningsOf = (
  findings: readonly PlanFinding[],
  { planHash, at }: Pick<PlanWarnings, 'planHash' | 'at'>,
): PlanWarnings => {
  const found = findings.filter(({ level }) => level === 'warning');
  const items = found.slice(0, maxWarnings).map(({ level: _level, line: _line, ...warning }) => warning);
  return { planHash, at, total: found.length, items };
};

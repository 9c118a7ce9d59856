import type { Plan } from './rules.ts';

/** The target then follows its mirror until the switch, and the mirror follows the target from there on. */
export const cutsOverIntoMysql = ({ target, loadOnly }: Pick<Plan, 'target' | 'loadOnly'>): boolean =>
  target.kind === 'mysql' && !loadOnly;

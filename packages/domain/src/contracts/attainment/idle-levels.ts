import { type Level, requiredLevels } from '../../desk/ticket/rules.ts';

/** The levels of every contract that a table of attainment has no row for. An empty table says so as a whole. */
export const levelsWithNothingDue = (rows: readonly { level: string }[]): Level[] =>
  rows.length === 0 ? [] : requiredLevels.filter((level) => !rows.some((row) => row.level === level));

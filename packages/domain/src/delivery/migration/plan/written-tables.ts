import { tablesWritten } from '../check/reads.ts';
import type { Plan } from './rules.ts';

/** Every table of the target that the plan writes to, each once. */
export const writtenTables = ({ tables }: Plan): string[] => [...new Set(tables.flatMap(tablesWritten))];

import { minTablesInParallel, type Sessions } from '@perennial/connectors/database/postgres/across-sessions';
import type { OpenTarget } from './run-context.ts';

/** The sessions for a step of the freeze that reads every table. They are closed with the run. */
export const targetSessions = async ({ plan, target, connect }: OpenTarget): Promise<Sessions> =>
  plan.tables.length < minTablesInParallel ? [target] : [target, await connect()];

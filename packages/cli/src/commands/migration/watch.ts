import type { Command } from 'commander';
import type { Io } from '../../io.ts';
import { renderRun, renderRunLine } from '../../watch/run.ts';
import { addWatch } from '../follow-run.ts';

/** GET /v1/migrations/{no}/progress */
export const addMigrateWatch = (migrate: Command, io: Io): void =>
  addWatch(migrate, io, {
    ...{ at: 'migrations', example: 'M-1001', sheet: renderRun, line: renderRunLine },
    help: 'follow a run to its end: rows, rate, time left, phase, verdict',
  });

import type { Command } from 'commander';
import type { Io } from '../../io.ts';
import { addApproveRun } from '../approval/approve-run.ts';
import { addEditPlan } from './edit-plan.ts';
import { addMigrateInit } from './init.ts';
import { addLaterWrites } from './later-writes.ts';
import { addMigrateList } from './list.ts';
import { addMigratePlan } from './plan.ts';
import { addMigrateProve } from './prove.ts';
import { addQuarantine } from './quarantine.ts';
import { addMigrateReport } from './report.ts';
import { addMigrateRetry } from './retry.ts';
import { addMigrateShow } from './show.ts';
import { addMigrateStart } from './start.ts';
import { addMigrateSteps } from './step.ts';
import { addMigrateValidate } from './validate.ts';
import { addMigrateWatch } from './watch.ts';

const usualCourse = `
The usual course:
  secret put OLD, secret put NEW                    the addresses of both databases, encrypted
  migrate init --source secret:OLD --target secret:NEW --site SITE --out plan.yaml
  migrate validate plan.yaml                        mend the draft until nothing is wrong with it
  migrate start plan.yaml                           rehearses it first; nothing is loaded before it is approved
  migrate watch M-1001, migrate show M-1001         how far it is; what is in the way, with the command for it
  migrate quarantine list M-1001                    rows that did not fit: fix, retry or waive them, then migrate retry
  migrate approve M-1001                            by those whom the plan names
  migrate cutover M-1001                            up to the end of hypercare, migrate rollback goes back
  migrate finish-hypercare M-1001, migrate report M-1001
Before the cut-over, migrate abort undoes everything.`;

export const addMigrate = (program: Command, io: Io): void => {
  const migrate = program
    .command('migrate')
    .description('data migrations: from the plan to the way back')
    .addHelpText('after', usualCourse);
  for (const add of [
    addMigrateInit,
    addMigrateValidate,
    addMigratePlan,
    addMigrateStart,
    addMigrateList,
    addMigrateShow,
    addMigrateWatch,
    addApproveRun('migration'),
    addEditPlan,
    addMigrateRetry,
    addMigrateSteps,
    addQuarantine,
    addLaterWrites,
    addMigrateProve,
    addMigrateReport,
  ])
    add(migrate, io);
};

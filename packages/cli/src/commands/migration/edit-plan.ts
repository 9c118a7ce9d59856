import type { Command } from 'commander';
import { globalFlags, print } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { runSheet } from '../../output/migration.ts';
import { readerOf } from '../../output/reader.ts';
import { addReason, reasonFor } from '../../reason.ts';
import { planFile } from '../file/plan.ts';
import { sendFile } from '../file/send.ts';
import { migrationPlans } from './check.ts';

/** POST /v1/migrations/{no}/edit-plan */
export const addEditPlan = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('edit-plan')
    .description(
      'replace the plan and have it signed again; after the load, only its cutover settings and thresholds',
    )
    .argument('<no>', 'e.g. M-1001')
    .argument('<file>', '.yaml, .yml or .json');
  addReason(command);
  command.action(async (no: string, name: string, typed: { reason?: string }) => {
    const flags = globalFlags(command);
    const plan = await migrationPlans.planNamed(io, flags, name);
    const reason = await reasonFor(io, flags, command, typed.reason);
    const to = path('v1', 'migrations', no, 'edit-plan');
    const answer = await sendFile(io, flags, to, planFile(plan, { reason }), {}, reason);
    print(io, flags, answer, () => runSheet(answer.json ?? null, readerOf(io, flags)));
  });
};

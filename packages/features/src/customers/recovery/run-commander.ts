/** Sends commands to migrations and upgrades. A lost workflow is restarted first, so nobody waits for the watchdog. */
import { commandMigration } from '@perennial/temporal/command-migration';
import { commandUpgrade } from '@perennial/temporal/command-upgrade';
import { asDomainError } from '@perennial/temporal/failures';
import { parseWorkflowId } from '@perennial/temporal/ids';
import type { MigrationDeps, UpgradeDeps } from '../../api-deps.ts';
import { compare, statusOf } from './compare.ts';
import { type Outcome, type Reconciling, scopeOf } from './context.ts';
import { kinds } from './kinds.ts';
import { restartWaves } from './restart-run.ts';

type Log = (finding: { workflowId: string; outcome: Outcome; detail: string }) => void;

/** As long as a command waits for its workflow. */
const timeoutMs = 5_000;

const repair = async (context: Reconciling, workflowId: string, log: Log): Promise<void> => {
  const { client, store } = context;
  const id = parseWorkflowId(workflowId);
  if (!id) return;
  const note = (outcome: Outcome, detail: string): void => log({ workflowId, outcome, detail });
  const status = await client.withDeadline(Date.now() + timeoutMs, () => statusOf(context, workflowId));
  const subject = { ...id, workflowId, closed: true };
  if (status !== 'RUNNING')
    return id.kind === 'migration'
      ? compare(context, kinds.migration, subject, note)
      : compare(context, kinds.upgrade, subject, note);
  const upgrade = id.kind === 'upgrade' && (await store.upgrades.get(scopeOf(id.tenant), id.no));
  for (const wave of upgrade ? await restartWaves(context, upgrade) : [])
    note('restarted', `wave ${wave} was lost`);
};

export const runCommander = (
  context: Reconciling,
  log: Log,
): { migration: MigrationDeps['command']; upgrade: UpgradeDeps['command'] } => {
  const repaired = (workflowId: string): Promise<void> =>
    repair(context, workflowId, log).catch((e: unknown) => Promise.reject(asDomainError(e)));
  return {
    migration: (workflowId, command) =>
      repaired(workflowId).then(() => commandMigration(context.client, workflowId, command)),
    upgrade: (workflowId, command) =>
      repaired(workflowId).then(() => commandUpgrade(context.client, workflowId, command)),
  };
};

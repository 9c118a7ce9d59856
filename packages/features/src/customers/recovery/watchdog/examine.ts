/** Examines one workflow, and restarts it if the rules allow. */
import { taskPriority } from '@perennial/domain/desk/ticket/scheduling/rules';
import type { Stall } from '@perennial/store/platform/watchdog/port';
import type { Inspection } from '@perennial/temporal/inspect';
import { setPriority } from '@perennial/temporal/set-priority';
import { type Outcome, scopeOf, type Workflow } from '../context.ts';
import { type Diagnosis, diagnose } from '../diagnose.ts';
import { isRepairable, repair } from '../repair.ts';
import { isOutage, type Watching, withinMs } from './context.ts';
import { decide, probationMs, type Situation } from './decide.ts';
import { reportRestart } from './report.ts';

export type Conditions = Pick<Situation, 'workers' | 'steadySince'>;

const detailOf = (e: unknown): string => {
  if (isOutage(e)) throw e;
  return (e instanceof Error ? e.message : String(e)).slice(0, 300);
};

/** A workflow cannot change its own priority when its ticket's level changes. */
const alignPriority = async (
  context: Watching,
  { workflowId, tenant, no }: Workflow,
  run: Inspection,
): Promise<void> => {
  const { store, client, logger } = context;
  const ticket = await store.tickets.get(scopeOf(tenant), no);
  const priorityKey = ticket && taskPriority[ticket.record.level];
  if (!priorityKey || !run.priorityKey || priorityKey === run.priorityKey) return;
  await withinMs(context, 5_000, () =>
    setPriority(client, workflowId, { priorityKey, fairnessKey: tenant.slice(0, 64) }),
  ).catch((err: unknown) => logger.warn({ err, workflowId }, "failed to change the workflow's priority"));
};

const restart = async (
  context: Watching,
  workflow: Workflow,
  diagnosis: Diagnosis,
  stall: Stall,
): Promise<void> => {
  const { store, now, logger } = context;
  const { id, tenant, fault } = stall;
  const notes: Record<Outcome, string[]> = { recovered: [], restarted: [], unresolved: [] };
  await withinMs(context, 30_000, () =>
    repair(context, { ...workflow, closed: false }, diagnosis, (outcome, detail) =>
      notes[outcome].push(detail),
    ),
  ).catch((e: unknown) => notes.unresolved.push(detailOf(e)));
  const restarts = [...stall.restarts, now()];
  const hasFailed = notes.restarted.length === 0 && notes.unresolved.length > 0;
  logger.warn(
    { workflowId: id, fault, ...notes },
    hasFailed ? 'failed to restart the workflow' : 'repaired a stalled workflow',
  );
  await store.watchdog.save(
    hasFailed ? { ...stall, restarts, detail: notes.unresolved.join('; ') } : { id, tenant, fault, restarts },
  );
  if (notes.restarted.length > 0) await reportRestart(context, stall);
};

export const examine = async (
  context: Watching,
  workflow: Workflow,
  conditions: Conditions,
  isVerified: (run: Inspection) => boolean,
): Promise<Diagnosis> => {
  const {
    store: { watchdog },
    now,
    logger,
  } = context;
  const { workflowId: id, tenant, kind } = workflow;
  const diagnosis: Diagnosis & { detail?: string } = await withinMs(context, 10_000, () =>
    diagnose(context, workflow, isVerified),
  ).catch((e: unknown) => ({ fault: 'unreadable', detail: detailOf(e) }));
  const { fault, run, detail } = diagnosis;
  const known = await watchdog.stall(id);
  if (!fault) {
    if (known && now() - (known.restarts.at(-1) ?? 0) >= probationMs) await watchdog.clear(id);
    else if (known?.since !== undefined)
      await watchdog.save({ id, tenant, fault: known.fault, restarts: known.restarts });
    if (kind === 'ticket' && run?.status === 'running' && !isVerified(run))
      await alignPriority(context, workflow, run);
    return diagnosis;
  }
  const stall = {
    id,
    tenant,
    fault,
    since: now(),
    restarts: [],
    ...(known?.fault === fault && known),
    ...(detail && { detail }),
  };
  const decision = decide(stall, { ...conditions, now: now(), isRepairable: isRepairable(kind) });
  if (decision === 'restart') await restart(context, workflow, diagnosis, stall);
  else if (decision === 'wait') await watchdog.save(stall);
  else if (decision !== stall.obstacle) {
    logger.error({ workflowId: id, fault, obstacle: decision }, 'workflow failed, and needs a person');
    await watchdog.save({ ...stall, obstacle: decision });
  }
  return diagnosis;
};

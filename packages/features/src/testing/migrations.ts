/** Stands in for the workflows and the workers of migrations: the real reducer, and answers by script. */

import { refusalOf } from '@perennial/definitions/delivery/migration/allow';
import { apply, initialState } from '@perennial/definitions/delivery/migration/apply';
import type { WorkflowState } from '@perennial/definitions/delivery/migration/state';
import { isApplied } from '@perennial/definitions/platform/flow/command-ids';
import type { JobAnswer } from '@perennial/domain/delivery/migration/job/answer';
import type { JobKind, JobQuestion } from '@perennial/domain/delivery/migration/job/rules';
import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import { refusals } from '@perennial/domain/delivery/migration/run/refusals/rules';
import type { HoldUp, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { facts, fresh, legacy } from '@perennial/domain/delivery/migration/testing/a-migration';
import { DomainError, refusedBy } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import { coded } from '@perennial/messages/message';
import { parseWorkflowId } from '@perennial/temporal/ids';
import type { MigrationDeps } from '../api-deps.ts';
import type { Store } from '../store.ts';

/** What a worker finds and does where all is well. */
export const wellAnswers: { [K in JobKind]: JobAnswer<K> } = {
  'introspect': { ok: legacy() },
  'draft-target': {
    ok: { createTarget: { beforeLoad: 'CREATE TABLE item (id integer);' }, target: fresh(), tables: [] },
  },
  'sample-rows': { ok: { columns: [], rows: [] } },
  'preview-rows': { ok: { columns: [], rows: [], tried: 0, faulty: 0, rejected: [] } },
  'inspect-plan': { ok: { source: legacy(), target: fresh(), facts: facts() } },
  'list-held': { ok: { rows: [] } },
  'fix-held': { ok: { kind: 'fixed' } },
  'retry-held': { ok: { rows: [] } },
  'waive-held': { ok: { rows: [] } },
  'list-later-writes': { ok: { writes: [] } },
  'prove': { ok: { results: [], measured: [] } },
};

export const migrationDouble = (store: Store, now: () => number) => {
  const states = new Map<string, WorkflowState>();
  /** Every command that was applied and every question that was answered. */
  const applied: MigrationCommand[] = [];
  const asked: { question: JobQuestion; by: string }[] = [];
  const outside: { away: boolean; answers: typeof wellAnswers } = { away: false, answers: wellAnswers };
  const unavailable = () =>
    new DomainError('flow.unavailable', coded({ message: 'no answer' }), { retryAfterS: 5 });
  const stored = async (workflowId: string): Promise<MigrationRecord> => {
    const { tenant = '', no = '' } = parseWorkflowId(workflowId) ?? {};
    const record = await store.migrations.get({ tenant, actor: systemActor, requestId: 'flow' }, no);
    if (!record) throw new Error(`nothing is stored behind ${workflowId}`);
    return record;
  };
  const handle: MigrationDeps['command'] = async (workflowId, given) => {
    if (outside.away) throw unavailable();
    const known = states.get(workflowId);
    const state =
      known ?? initialState({ record: await stored(workflowId) }, { id: workflowId, runId: 'run' });
    if (isApplied(state, given)) return;
    const refusal = refusalOf(state, given);
    if (refusal) throw refusedBy('migration.refused', refusal, refusals[refusal]);
    applied.push(given);
    let next = apply(state, { type: 'command', command: given }, now());
    next = apply(next, { type: 'flushing' }, now());
    const { record, events } = next;
    await store.migrations.flush({ workflowId, runId: 'run', record, events, deliveries: [] });
    states.set(workflowId, apply(next, { type: 'flushed', seq: record.seq }, now()));
  };
  let previous: Promise<unknown> = Promise.resolve();
  /** One at a time, as in a workflow. */
  const command: MigrationDeps['command'] = (workflowId, given) => {
    const handled = previous.then(() => handle(workflowId, given));
    previous = Promise.allSettled([handled]);
    return handled;
  };
  const runJob: MigrationDeps['runJob'] = async ({ tenant, id }) => {
    if (outside.away) throw unavailable();
    const job = await store.migrationJobs.read(tenant, id);
    if (!job) throw new Error(`there is no job ${id}`);
    asked.push({ question: job.question, by: job.by.id });
    await store.migrationJobs.answer(tenant, id, outside.answers[job.question.kind]);
  };
  const answers = (over: Partial<typeof wellAnswers>): void => {
    outside.answers = { ...wellAnswers, ...over };
  };
  /** The run as it would be later on. */
  const become = async (workflowId: string, over: Partial<MigrationRecord>): Promise<void> => {
    const before = await stored(workflowId);
    const record = { ...before, ...over, rev: before.rev + 1 };
    states.delete(workflowId);
    await store.migrations.flush({ workflowId, runId: 'run', record, events: [], deliveries: [] });
  };
  const stopping = new AbortController();
  /** What workers say while they copy; to be set. */
  const heldUp: HoldUp[] = [];
  const holdUps = async (): Promise<HoldUp[]> => [...heldUp];
  const deps: MigrationDeps = { command, runJob, holdUps, stopping: stopping.signal };
  return { deps, applied, asked, outside, answers, become, heldUp, stop: () => stopping.abort() };
};
export type MigrationDouble = ReturnType<typeof migrationDouble>;

/** What holds up the copies of a run and the profile before them, as their workers say it in heartbeats. */

import { copyTableId, loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { HoldUp, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { memberOf } from '@perennial/domain/input/salvage';
import { type Coded, fromField, type Text, toField } from '@perennial/messages/message';
import type { Client, WorkflowExecutionDescription } from '@temporalio/client';
import { isGone, isTransient } from './failures.ts';

type PendingActivity = NonNullable<WorkflowExecutionDescription['raw']['pendingActivities']>[number];

/** A look at a workflow serves everybody who follows the run for so long: heartbeats come no more often. */
const newForMs = 2_000;
/** Between two turns of a lane nothing is heard for a moment, which is no news. */
const rememberedMs = 10_000;
const patienceMs = 2_000;

/** Null: it goes on. Undefined: it has not said anything yet. */
const heldUpBy = async (
  { options: { loadedDataConverter, namespace } }: Client,
  workflowId: string,
  { heartbeatDetails }: PendingActivity,
): Promise<Text | null | undefined> => {
  const context = { type: 'activity', namespace, workflowId, isLocal: false } as const;
  let payloads = heartbeatDetails?.payloads ?? [];
  if (payloads.length === 0) return undefined;
  for (const codec of loadedDataConverter.payloadCodecs.toReversed())
    payloads = await codec.decode(payloads, context);
  const [told] = payloads.map((one) => loadedDataConverter.payloadConverter.fromPayload<unknown>(one));
  const waits = memberOf(told, 'waits');
  return typeof waits === 'string' ? fromField('waits', told as Coded<'waits'>) : null;
};

/** Work of a workflow is held up where none of it goes on. */
const look = async (client: Client, workflowId: string): Promise<Text | null | undefined> => {
  try {
    const { raw } = await client.withDeadline(Date.now() + patienceMs, () =>
      client.workflow.getHandle(workflowId).describe(),
    );
    const told = await Promise.all(
      (raw.pendingActivities ?? []).map((one) => heldUpBy(client, workflowId, one)),
    );
    const heard = told.filter((one) => one !== undefined);
    return heard.includes(null) ? null : heard[0];
  } catch (error) {
    // What is stored of a run can be read while Temporal is away, and a copy may have ended since.
    if (isGone(error) || isTransient(error)) return undefined;
    throw error;
  }
};

type Heard = { at: number; told: Text | null };
type Seen = { at: number; heard: Promise<Heard | undefined> };

/** Answers nothing for a run that neither copies nor profiles. */
export const watchHoldUps = (client: Client, now = Date.now) => {
  const seen = new Map<string, Seen>();
  const reasonOf = async (workflowId: string): Promise<Text | undefined> => {
    const last = seen.get(workflowId);
    if (last !== undefined && now() < last.at + newForMs) return (await last.heard)?.told ?? undefined;
    const heard = look(client, workflowId).then(async (told) => {
      if (told !== undefined) return { at: now(), told };
      const before = await last?.heard;
      return before !== undefined && now() < before.at + rememberedMs ? before : undefined;
    });
    seen.set(workflowId, { at: now(), heard });
    for (const [id, { at }] of seen) if (now() >= at + rememberedMs) seen.delete(id);
    return (await heard)?.told ?? undefined;
  };
  return async (record: MigrationRecord): Promise<HoldUp[]> => {
    if (record.state !== 'running' && record.state !== 'blocked') return [];
    const load = loadOf(record);
    const asked = [
      ...(record.phase === 'profile' ? [{ id: record.workflow.id }] : []),
      ...record.tables
        .filter(({ state, batch }) => state === 'copying' && batch === undefined)
        .map(({ name }) => ({ id: copyTableId(record, load, name), table: name })),
    ];
    const told = await Promise.all(
      asked.map(async ({ id, ...of }) => ({ ...of, reason: await reasonOf(id) })),
    );
    return told.flatMap(({ reason, ...of }) =>
      reason === undefined ? [] : [{ ...of, ...toField('reason', reason) }],
    );
  };
};

/** Reads a record's past from its workflow history. Needs no worker, and works for closed workflows too. */
import { isSameRecord, type RecordIdentity } from '@perennial/domain/platform/flow/identity/rules';
import { joined, type Part, sinceOf } from '@perennial/domain/platform/flow/parts/rules';
import type { Client, WorkflowHandle } from '@temporalio/client';
import type { Payload } from '@temporalio/common';
import { unlessGone } from './failures.ts';

type HistoryEvent = NonNullable<Awaited<ReturnType<WorkflowHandle['fetchHistory']>>['events']>[number];

/** Decodes the arguments of a workflow or an activity: a value, followed by its parts if it is large. */
const decode = async <T>(
  { options: { loadedDataConverter, namespace } }: Client,
  workflowId: string,
  encoded: Payload[] | null | undefined,
): Promise<[T, Part[]]> => {
  let payloads = encoded ?? [];
  for (const codec of loadedDataConverter.payloadCodecs.toReversed())
    payloads = await codec.decode(payloads, { type: 'workflow', namespace, workflowId });
  const [first, ...parts] = payloads;
  if (!first) throw new Error(`the history of ${workflowId} has an event without input`);
  const { payloadConverter } = loadedDataConverter;
  return [
    payloadConverter.fromPayload<T>(first),
    parts.map((part) => payloadConverter.fromPayload<Part>(part)),
  ];
};

const inputOf = async <T extends object>(
  client: Client,
  workflowId: string,
  first?: HistoryEvent,
): Promise<T> =>
  joined(
    ...(await decode<T>(client, workflowId, first?.workflowExecutionStartedEventAttributes?.input?.payloads)),
  );

/** The input of the workflow's latest run. */
export const readInput = async <T extends object>(client: Client, workflowId: string): Promise<T> => {
  const { history } = await client.workflowService.getWorkflowExecutionHistory({
    namespace: client.options.namespace,
    execution: { workflowId },
    maximumPageSize: 1,
  });
  return inputOf<T>(client, workflowId, history?.events?.[0]);
};

export type Projected<P> = {
  projection: P;
  runId: string;
  /** The activity has completed, so the store held the projection at some time. */
  done: boolean;
  /** It was returned to a command's caller instead, and that caller is not known to have failed. */
  isWithCaller?: boolean;
};
export type History<I, P> = { input: I; projections: Projected<P>[] };

const returnedBy = async <P>(
  client: Client,
  workflowId: string,
  event: HistoryEvent,
): Promise<P | undefined> => {
  const payloads = event.workflowExecutionUpdateCompletedEventAttributes?.outcome?.success?.payloads;
  if (!payloads?.length) return undefined;
  const [result] = await decode<{ projection?: P } | undefined>(client, workflowId, payloads);
  return result?.projection;
};

const projectionsIn = async <P extends { record: unknown }>(
  client: Client,
  { workflowId, runId, activity }: { workflowId: string; runId: string; activity: string },
  events: HistoryEvent[],
): Promise<Projected<P>[]> => {
  const completed = new Set(
    events.map((event) => String(event.activityTaskCompletedEventAttributes?.scheduledEventId)),
  );
  const found: Projected<P>[] = [];
  const lastRecovery = events.findLastIndex(
    (event) => event.workflowExecutionSignaledEventAttributes?.signalName === 'recover',
  );
  for (const [index, event] of events.entries()) {
    const { eventId, activityTaskScheduledEventAttributes: scheduled } = event;
    const returned = await returnedBy<P>(client, workflowId, event);
    if (returned)
      found.push({ projection: returned, runId, done: false, isWithCaller: index > lastRecovery });
    if (scheduled?.activityType?.name !== activity) continue;
    const [head, parts] = await decode<P>(client, workflowId, scheduled.input?.payloads);
    // Parts may refer to the previous projection of the same run.
    const previous = sinceOf(parts) === undefined ? undefined : found.at(-1)?.projection;
    const projection = joined(head, parts, previous && { ...previous, events: [] });
    found.push({ projection, runId, done: completed.has(String(eventId)) });
  }
  return found;
};

/** Temporal does not link a restarted workflow to the run that it replaces, so its memo does. */
export const restartMemo = async (client: Client, workflowId: string): Promise<{ replaces?: string }> => {
  const last = await unlessGone(client.workflow.getHandle(workflowId).describe());
  return last ? { replaces: last.runId } : {};
};

type WithRecord = { record: RecordIdentity & { seq: number; updatedAt?: number } };

/** The part of a replaced run that led to the restart. Undefined if it was another record's, or had diverged from the store. */
const leadingTo = <I extends WithRecord, P extends WithRecord>(
  { record: start }: I,
  replaced: History<I, P>,
): History<I, P> | undefined => {
  const projections = replaced.projections.filter(({ projection }) => projection.record.seq <= start.seq);
  const reachesStart = [replaced.input, ...projections.map(({ projection }) => projection)].some(
    ({ record }) =>
      isSameRecord(record, start) && record.seq === start.seq && record.updatedAt === start.updatedAt,
  );
  // The store had all of them at the restart.
  const stored = projections.map((one) => ({ ...one, done: true }));
  return reachesStart ? { input: replaced.input, projections: stored } : undefined;
};

/**
 * The workflow's projections, oldest first: the arguments of every `activity`, and those that updates returned. Reads
 * back through continue-as-new and restarts for as long as Temporal retains the earlier runs.
 * `input` is that of the oldest run read.
 * @throws WorkflowNotFoundError
 */
export const readHistory = async <I extends WithRecord, P extends WithRecord>(
  client: Client,
  { workflowId, activity, onlyLatestRun }: { workflowId: string; activity: string; onlyLatestRun?: true },
  fromRun?: string,
): Promise<History<I, P>> => {
  const handle = client.workflow.getHandle(workflowId, fromRun);
  const events = (await handle.fetchHistory()).events ?? [];
  const started = events[0]?.workflowExecutionStartedEventAttributes;
  const runId = fromRun ?? started?.originalExecutionRunId ?? '';
  const projections = await projectionsIn<P>(client, { workflowId, runId, activity }, events);
  const input = await inputOf<I>(client, workflowId, events[0]);
  const readRun = (run: string) => unlessGone(readHistory<I, P>(client, { workflowId, activity }, run));
  const readEarlier = async (): Promise<History<I, P> | undefined> => {
    if (started?.continuedExecutionRunId) return readRun(started.continuedExecutionRunId);
    const payload = started?.memo?.fields?.replaces;
    const [replacedRun] = payload ? await decode<string>(client, workflowId, [payload]) : [];
    const replaced = replacedRun === undefined ? undefined : await readRun(replacedRun);
    return replaced && leadingTo(input, replaced);
  };
  const earlier = onlyLatestRun ? undefined : await readEarlier();
  return { input: earlier?.input ?? input, projections: [...(earlier?.projections ?? []), ...projections] };
};

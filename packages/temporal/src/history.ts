/** Reads a record's past from its workflow history. Needs no worker, and works for closed workflows too. */
import { joined, type Part, sinceOf } from '@perennial/domain/flow/parts/rules';
import type { Client, WorkflowHandle } from '@temporalio/client';
import type { Payload } from '@temporalio/common';
import { isGone } from './failures.ts';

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

/**
 * The workflow's projections, oldest first: the arguments of every `activity`, and those that updates returned. Reads
 * back through continue-as-new for as long as Temporal retains the earlier runs.
 * `input` is that of the oldest run read.
 * @throws WorkflowNotFoundError
 */
export const readHistory = async <I extends object, P extends { record: unknown }>(
  client: Client,
  { workflowId, activity, onlyLatestRun }: { workflowId: string; activity: string; onlyLatestRun?: true },
  fromRun?: string,
): Promise<History<I, P>> => {
  const events = (await client.workflow.getHandle(workflowId, fromRun).fetchHistory()).events ?? [];
  const started = events[0]?.workflowExecutionStartedEventAttributes;
  const runId = fromRun ?? started?.originalExecutionRunId ?? '';
  const projections = await projectionsIn<P>(client, { workflowId, runId, activity }, events);
  const previousRun = started?.continuedExecutionRunId;
  try {
    if (previousRun && !onlyLatestRun) {
      const earlier = await readHistory<I, P>(client, { workflowId, activity }, previousRun);
      return { input: earlier.input, projections: [...earlier.projections, ...projections] };
    }
  } catch (e) {
    if (!isGone(e)) throw e;
  }
  return { input: await inputOf<I>(client, workflowId, events[0]), projections };
};

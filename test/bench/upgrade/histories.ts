/** What histories tell of a run: how much was done, and how long it stood still between two steps. */
import type { SiteAnswer } from '@perennial/definitions/delivery/site-upgrade/activities';
import type { Client } from '@temporalio/client';
import type { Upgraded } from './ours.ts';
import { endIn } from './simulated-sites.ts';

type Time = { seconds?: unknown; nanos?: number | null } | null | undefined;
const msOf = (time: Time): number => Number(time?.seconds ?? 0) * 1_000 + (time?.nanos ?? 0) / 1_000_000;

/** `local`: of the activities, those that were done within a workflow task. */
export type Site = { activities: number; local: number; pauses: number[] };

/** `isStep`: by the type of an activity. A pause is from the end of one step to the beginning of the next. */
export const siteOf = async (
  client: Client,
  workflowId: string,
  isStep: (type: string) => boolean,
): Promise<Site> => {
  const { events } = await client.workflow.getHandle(workflowId).fetchHistory();
  const steps = new Map<string, boolean>();
  const pauses: number[] = [];
  let local = 0;
  let ended: number | undefined;
  for (const event of events ?? []) {
    const { activityTaskScheduledEventAttributes: scheduled } = event;
    if (event.markerRecordedEventAttributes?.markerName === 'core_local_activity') local += 1;
    if (scheduled) steps.set(`${event.eventId}`, isStep(scheduled.activityType?.name ?? ''));
    const started = event.activityTaskStartedEventAttributes?.scheduledEventId;
    if (started && steps.get(`${started}`) && ended !== undefined) pauses.push(msOf(event.eventTime) - ended);
    const completed = event.activityTaskCompletedEventAttributes?.scheduledEventId;
    if (completed && steps.get(`${completed}`)) ended = msOf(event.eventTime);
  }
  return { activities: steps.size + local, local, pauses };
};

/** When each step at a site ended there, epoch ms, as it says itself. */
export const stepEnds = async (client: Client, workflowId: string): Promise<number[]> => {
  const { events } = await client.workflow.getHandle(workflowId).fetchHistory();
  return (events ?? []).flatMap(({ activityTaskCompletedEventAttributes: completed }) => {
    const { data } = completed?.result?.payloads?.[0] ?? {};
    const answer: Partial<SiteAnswer> | null = data?.length ? JSON.parse(Buffer.from(data).toString()) : null;
    return (answer?.results ?? []).flatMap(({ evidence }) => endIn(evidence) ?? []);
  });
};

/** Of every run of the upgrade, its waves and its sites; those that went on as new count one by one. */
export const longestHistory = async (
  client: Client,
  { tenant, no, sites, waves }: Upgraded,
): Promise<number> => {
  const lengths: number[] = [];
  const seen = async (id: string): Promise<void> => {
    for await (const run of client.workflow.list({ query: `WorkflowId = "${id}"` }))
      lengths.push(run.historyLength);
  };
  await seen(`upgrade/${tenant}/${no}`);
  for (let wave = 1; wave <= waves; wave += 1) await seen(`wave/${tenant}/${no}/${wave}`);
  for (const site of sites)
    lengths.push(
      (await client.workflow.getHandle(`site-upgrade/${tenant}/${no}/${site}`).describe()).historyLength,
    );
  return Math.max(...lengths);
};

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Site } from '@perennial/domain/customers/register/schema';
import {
  type CollectorResult,
  type CollectorRun,
  collectorLimits,
} from '@perennial/domain/prevention/collector/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { scheduleJob } from '../../platform/job/write.ts';

type RunRef = Pick<CollectorRun, 'tenant' | 'id'>;

const runFilter = ({ tenant, id }: RunRef): { _id: string } => ({ _id: `${tenant}/${id}` });

const withoutOutput = ({ id, kind, gap, anomalies }: CollectorResult): CollectorResult => ({
  id,
  kind,
  gap,
  anomalies: anomalies.map(({ detail: _, ...anomaly }) => anomaly),
});

/** Callers check access to the ticket or the site. */
export const collectorRunRepository = ({ rows, transact, now }: StoreContext) => ({
  /** Queues the run that follows `previous`, and returns its id. Concurrent callers get the same one. */
  start: (
    scope: Scope,
    { id: site, customer }: Site,
    previous: CollectorRun | undefined,
    tickets: string[],
  ): Promise<string> =>
    transact(async (session) => {
      const number = (previous?.number ?? 0) + 1;
      const ref = { tenant: scope.tenant, id: `${site}.${number}` };
      const run = { ...ref, customer, site, number, at: now() };
      const { upsertedCount } = await rows.collectorRuns.updateOne(
        runFilter(ref),
        { $setOnInsert: { ...run, results: [] }, $addToSet: { tickets: { $each: tickets } } },
        { upsert: true, session },
      );
      if (upsertedCount === 0) return ref.id;
      await scheduleJob(rows, session, 'collector-run', ref, run.at);
      const event = {
        type: 'collector-run',
        id: ref.id,
        customer,
        action: 'collector-run.started',
        at: run.at,
        record: run,
      };
      await appendAudit(rows, session, [entryOf(scope, event)]);
      return ref.id;
    }),
  async attach(run: RunRef, ticket: string): Promise<void> {
    await rows.collectorRuns.updateOne(runFilter(run), { $addToSet: { tickets: ticket } });
  },
  get: async (run: RunRef): Promise<CollectorRun | undefined> =>
    (await rows.collectorRuns.findOne(runFilter(run))) ?? undefined,
  latest: async (tenant: string, site: string): Promise<CollectorRun | undefined> =>
    (await rows.collectorRuns.findOne({ tenant, site }, { sort: { number: -1 } })) ?? undefined,
  /** The ten newest, newest first. */
  ofTicket: (tenant: string, no: string): Promise<CollectorRun[]> =>
    rows.collectorRuns.find({ tenant, tickets: no }).sort({ at: -1, number: -1 }).limit(10).toArray(),
  /** Keeps the first result of each collector. */
  addResult: (run: CollectorRun, result: CollectorResult): Promise<void> =>
    transact(async (session) => {
      const { tenant, customer, id } = run;
      const options = { session, ignoreUndefined: true };
      const { modifiedCount } = await rows.collectorRuns.updateOne(
        { ...runFilter(run), 'results.id': { $ne: result.id } },
        { $push: { results: withoutOutput(result) } },
        options,
      );
      if (modifiedCount === 0) return;
      // By the clock of MongoDB, which deletes it.
      const expiresAt = new Date(Date.now() + collectorLimits.outputDays * dayMs);
      await rows.collectorOutputs.insertOne(
        { _id: `${tenant}/${id}/${result.id}`, tenant, customer, run: id, expiresAt, result },
        options,
      );
    }),
  async end(run: RunRef): Promise<void> {
    await rows.collectorRuns.updateOne(runFilter(run), { $min: { endedAt: now() } });
  },
  /** The results with their raw output, until it expires. */
  outputs: async ({ tenant, id }: RunRef): Promise<CollectorResult[]> =>
    (await rows.collectorOutputs.find({ tenant, run: id }).toArray()).map(({ result }) => result),
});

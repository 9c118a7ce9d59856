/** The types of a module's `jobs.ts`, which only the worker loads. */

import type { ConnectorHost } from '@perennial/connectors/ports';
import type { SiteTestRequest, TestItem } from '@perennial/domain/delivery/site-test/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Job, JobProgress } from '@perennial/domain/platform/background/rules';
import type { RunQueries } from '@perennial/domain/prevention/probe/batch';
import type { CheckRequest, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import type { FeatureMeta } from '@perennial/feature-kit/define';
import type { DisplayOf } from '@perennial/store/vendor-display';
import type { Temporal } from '@perennial/temporal/connect';
import type { UseCaseDeps } from './deps.ts';

export type LoopDeps = UseCaseDeps & { connectors: ConnectorHost };

export type JobDeps = LoopDeps & {
  consoleUrl: string;
  displayOf: DisplayOf;
  /** Aborts when the activity is cancelled. */
  runCheck: (request: CheckRequest, inputs?: string[]) => Promise<ProbeResult>;
  runQueries: RunQueries;
  /** Runs these probes of an upgrade's requirements at its site again, and stores the results. */
  repeatTests: (site: SiteUpgrade, tests: string[]) => Promise<void>;
  client: Temporal['client'];
  /** The task queue of workflows. */
  flowQueue: string;
};

export type StepHandler = (deps: JobDeps, job: Job) => Promise<JobProgress>;
type TaskHandler = (deps: JobDeps) => Promise<void>;
type ActivityHandler = (deps: JobDeps, ...args: never[]) => Promise<unknown>;

/** The handlers for the activities in a workflow's contract. */
export type HandlersOf<Activities> = {
  [Name in keyof Activities]: Activities[Name] extends (...args: infer Args) => infer Result
    ? (deps: JobDeps, ...args: Args) => Result
    : never;
};

export type TestForPlan = (
  request: SiteTestRequest,
  plan: UpgradePlan,
  signal: AbortSignal,
) => Promise<TestItem[]>;

/** Steps, activities and tasks must be safe to repeat. */
export type BackgroundWork = {
  /** By kind of job. A job runs again every 30 s until it is postponed or finished, or its record is closed. */
  steps?: Record<string, StepHandler>;
  /** By activity name, for the module's own workflow types. */
  activities?: Record<string, ActivityHandler>;
  /** By periodic task. Each covers all tenants. */
  tasks?: Record<string, TaskHandler>;
  /** Starts work that is too frequent for Temporal, and that runs until the worker stops. */
  startLoop?: (deps: LoopDeps) => { stop: () => Promise<void> };
  /** Tests a site before an upgrade's plan is signed. */
  testForPlan?: (deps: Pick<LoopDeps, 'store' | 'connectors' | 'now'>) => TestForPlan;
};

type GenericKinds<Jobs> = {
  [Kind in keyof Jobs]: Jobs[Kind] extends { activities: unknown } ? never : Kind;
}[keyof Jobs];
type ActivityNames<Declared> = Declared extends { activities: readonly (infer Name extends string)[] }
  ? Name
  : never;
type Requires<Part extends string, Names extends PropertyKey, Handler> = [Names] extends [never]
  ? unknown
  : Record<Part, Record<Names, Handler>>;

type JobHandlers<Meta> = Meta extends { jobs: infer Jobs }
  ? Requires<'steps', GenericKinds<Jobs>, StepHandler> &
      Requires<'activities', ActivityNames<Jobs[keyof Jobs]>, ActivityHandler>
  : unknown;
type TaskHandlers<Meta> = Meta extends { periodicTasks: infer Tasks }
  ? Requires<'tasks', keyof Tasks, TaskHandler>
  : unknown;

/** Does not compile unless `work` handles every job and periodic task that the module declares. */
export const defineJobs = <Meta extends FeatureMeta>(
  _meta: Meta,
  work: BackgroundWork & NoInfer<JobHandlers<Meta> & TaskHandlers<Meta>>,
): BackgroundWork => work;

import type { ResolveTxt } from '@perennial/channels/email/verify';
import type { JobRef } from '@perennial/domain/delivery/migration/job/rules';
import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { HoldUp, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { SiteTestRequest, TestItem } from '@perennial/domain/delivery/site-test/rules';
import type { UpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { SiteCommand } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { SiteAllow } from '@perennial/domain/platform/net/allow';
import type { CheckRun, RunResult } from '@perennial/domain/prevention/diagnosis/rules';
import type { RunQueries } from '@perennial/domain/prevention/probe/batch';
import type { CheckRequest, ProbeResult, ScheduledResult } from '@perennial/domain/prevention/probe/rules';
import type { Print } from '@perennial/feature-kit/report/report-file';
import type { App } from '@perennial/service-kit/app';
import type { Anchors } from '@perennial/store/platform/audit/anchors';
import type { MasterKey } from '@perennial/store/platform/master-key/ring';
import type { QueueWorkers } from '@perennial/temporal/workers';
import type { InboundDeps } from './desk/inbound/actions/deps.ts';
import type { Identity } from './platform/identity/api/identity.ts';
import type { VerifyStepUp } from './platform/identity/api/step-up.ts';

export type Urls = { self: string; console: string; temporalUi?: string; namespace: string };

export type ApprovalDeps = {
  /** Re-authenticates the signer. A TOTP code is valid once. */
  verifyStepUp: VerifyStepUp;
  /** One update of an approval's workflow. Throws DomainErrors. */
  command: (update: { workflowId: string; name: string; id: string; argument: unknown }) => Promise<unknown>;
};

export type MigrationDeps = {
  /** Sends a command to a run, and returns when the store has its result. Throws DomainErrors. */
  command: (workflowId: string, command: MigrationCommand) => Promise<unknown>;
  /** Runs a job on a worker, and returns when the store has its result. Throws DomainErrors. */
  runJob: (ref: JobRef) => Promise<void>;
  /** Why the run's table copies are stalled. */
  holdUps: (record: MigrationRecord) => Promise<HoldUp[]>;
  /** Ends the progress streams. */
  stopping?: AbortSignal;
};

export type UpgradeDeps = {
  /** As `MigrationDeps.command`. */
  command: (workflowId: string, command: UpgradeCommand) => Promise<unknown>;
  /** `isFree`: the upgrade has ended, so no wave schedules the site any more. */
  commandSite: (site: { record: SiteUpgrade; isFree: boolean }, command: SiteCommand) => Promise<unknown>;
  /** Ends the progress streams. */
  stopping?: AbortSignal;
};

/** What intake's routes need. */
export type IntakeDeps = InboundDeps & {
  /** Has a worker run a check once. Throws DomainErrors. */
  tryCheck?: (request: CheckRequest) => Promise<ProbeResult>;
  testSite?: (request: SiteTestRequest) => Promise<TestItem[]>;
  /** Has a worker run a dashboard's queries. Throws DomainErrors. */
  runQueries?: RunQueries;
  /** Stores what a site agent's scheduled checks found. Results may repeat, and arrive late or out of order. */
  onCheckResults?: (
    of: { tenant: string; site: string },
    results: readonly ScheduledResult[],
  ) => Promise<void>;
  /** Without it nobody can sign. */
  approvals?: ApprovalDeps;
  /** Without it, migrations are read-only. */
  migrations?: MigrationDeps;
  /** Without it, upgrades are read-only. */
  upgrades?: UpgradeDeps;
  /** Starts a run of checks once, and waits this long for it. Without it, every diagnosis is inconclusive. */
  runDiagnosis?: (run: CheckRun, waitMs: number) => Promise<RunResult | undefined>;
  /** The master key, 32 bytes. Without it the audit log cannot be signed or fully verified. */
  master?: MasterKey;
  /** Without it, a year's bundle has no PDFs. */
  print?: Print;
  /** Looks up DKIM keys. Without it, no mail is verified by its signature. */
  resolveTxt?: ResolveTxt;
  /** The newest audit checkpoints that are kept outside the store. */
  anchors?: Pick<Anchors, 'newest'> | undefined;
  /** The id of a workflow's latest run. Undefined if Temporal has no such workflow. */
  latestRun?: (workflowId: string) => Promise<string | undefined>;
  /** The workers of each task queue. */
  workers?: () => Promise<QueueWorkers[]>;
  /** Hosts (`host:port`) that webhooks may have without TLS; by default none. */
  webhookAllow?: readonly string[];
  /** Internal hosts and networks that steps at sites may call; by default none. */
  siteAllow?: readonly SiteAllow[];
  /** How often a site agent's long poll checks for tasks, in ms. Default 1000. */
  lookMs?: number;
  /** How long a click on a WeCom card waits for the ticket's workflow, in ms. Default: until it answers. */
  clickWaitMs?: number;
  /** How long a channel's test waits for its mail or SMS to arrive, in ms. Default 25,000. */
  channelTestMs?: number;
  urls: Urls;
  /** Absent where only API keys are taken. */
  identity?: Identity;
};

/** Adds one group of routes. */
export type Routes = (app: App, deps: IntakeDeps) => void;

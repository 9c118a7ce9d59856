/** Site command payloads. Each command is a Temporal update of the same name. */

import type { Coded, Text } from '@perennial/messages/plain';
import type { RollbackParty } from '../../../../contracts/entitlement/rules.ts';
import type { Targeted } from '../../../../platform/flow/identity/rules.ts';
import type { Actor } from '../../../../scope/rules.ts';
import type { Verdict } from '../../../migration/verdict/rules.ts';
import type { Reported } from '../../manual/rules.ts';

/** A person's result, as intake has evaluated it. For an invariant, the first of the files holds its rows. */
export type TaskReport = Coded<'evidence'> & {
  /** At most 300 characters, for the site's record. */
  summary: Text;
  task: number;
  verdict: Verdict;
  reported: Reported;
  /** Of a safety copy. */
  location?: string;
};

export type SiteCommandBodies = {
  'report': TaskReport;
  /** Before downtime, leaves the site on its version. A blocked site is left for manual handling. */
  'skip': { reason: string };
  /**
   * Retries the failed step, or restarts a site that has ended. An installation or migration whose result is unknown is
   * only looked up at the site, unless `runAgain` is set.
   */
  'retry': { note?: string; runAgain?: boolean };
  /** Back to the version before. `now`: without waiting for the next window. */
  'rollback': { reason: string; now?: boolean; causedBy?: RollbackParty };
  /** Withdraws a held rollback, and accepts the open findings. */
  'keep': { reason: string };
  /** Ends the writer hold of a blocked or failed site. A retry holds them again. */
  'release-writers': { reason: string };
  /** Accepts a blocker's finding as a risk. */
  'accept': { finding: string; reason: string };
  /** Adds a maintenance window from now to `until` (epoch ms). */
  'extend-window': { until: number; reason: string };
  /** Moves the site to the window that opens at `startsAt` (epoch ms). The reason is internal. */
  'postpone': { startsAt: number; reason?: string };
};
/** The commands of operators. A `report` has a route of its own. */
export type SiteCommandName = Exclude<keyof SiteCommandBodies, 'report'>;

export const siteCommands = [
  'skip',
  'retry',
  'rollback',
  'keep',
  'release-writers',
  'accept',
  'extend-window',
  'postpone',
] as const satisfies SiteCommandName[];

type Head = Targeted & { id: string; actor: Actor; receivedAt: number; requestId: string };
export type SiteEnvelope<N extends keyof SiteCommandBodies = SiteCommandName> = Head & {
  name: N;
  body: SiteCommandBodies[N];
};
export type SiteCommand =
  { [N in SiteCommandName]: SiteEnvelope<N> }[SiteCommandName] | SiteEnvelope<'report'>;

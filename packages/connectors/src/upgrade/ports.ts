/** What an upgrade needs of a customer's site. Every target runs the same contract suite. */

import type {
  Order,
  OrderOutcome,
  Question,
  QuestionAnswer,
  SiteFacts,
} from '@perennial/domain/delivery/upgrade/target/rules';
import type { Shell, Waiting } from './shell/port.ts';

export type {
  Order,
  OrderOutcome,
  Question,
  QuestionAnswer,
} from '@perennial/domain/delivery/upgrade/target/rules';

export type { Waiting } from './shell/port.ts';

export type JournalOptions = {
  folder: string;
  /** Extra environment variables. `secrets` lists the values to redact. */
  env: Record<string, string>;
  secrets: readonly string[];
  /** Prints `version=...` and `backup=...`. */
  facts?: string | undefined;
};

/** Methods reject with `SiteUnavailable` (retryable) or `OrderRefused` (permanent). */
export type UpgradeTarget = {
  /** Idempotent: a repeated key returns the result from the site's journal. Orders run one at a time. */
  execute: (order: Order, waiting: Waiting) => Promise<OrderOutcome>;
  ask: (question: Question, waiting: Waiting) => Promise<QuestionAnswer>;
  facts: (waiting: Waiting) => Promise<SiteFacts>;
  /** Where its scripts run. Absent for an agent. */
  journal?: JournalOptions & { shell: Shell };
  close: () => Promise<void>;
};

/** Runs one of our own scripts at a site and returns its output. Rejects if a command fails. */
export type RunScript = (script: string, timeoutMs: number, input?: Question['input']) => Promise<string>;

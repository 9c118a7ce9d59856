/** Execution targets of sites. Credentials are references: `secret:NAME` or `env:NAME`. */
import type { SecretName } from '../../migration/plan/rules.ts';
import type { Step } from '../plan/rules.ts';

export type SshLogin = {
  host: string;
  /** 22 unless given. */
  port?: number;
  user: string;
  /** The private key, in OpenSSH's or PEM form. */
  key: SecretName;
  /** The server's public key as `ssh-keyscan` prints it, without the host: `ssh-ed25519 AAAA...`. */
  hostKey: string;
};

/** The host that runs scripts. Without `ssh` it is the worker's machine, whose operator must allow `folder`. */
export type ScriptHost = {
  /** Absolute. Scripts run in it, and `.perennial` in it is the journal of steps. */
  folder: string;
  /** Extra environment variables: literals or secret references. */
  env?: Record<string, string>;
  /** A script that prints one fact per line: `version=1.2.0`, `backup=2026-01-05T02:00:00+08:00`. */
  facts?: string;
  ssh?: SshLogin;
};

export type TargetRef =
  | ({ kind: 'script' } & ScriptHost)
  /** An agent that polls for signed orders and reports results. Its folder and secrets are configured locally. */
  | { kind: 'agent'; id: string }
  /** A project of Docker Compose on such a machine; scripts see `COMPOSE_PROJECT_NAME` and `COMPOSE_FILE`. */
  | ({ kind: 'compose'; project: string; file?: string } & ScriptHost);

/** Facts reported by a site. Unknown ones are absent. */
export type SiteFacts = {
  version?: string;
  /** On the folder's file system. */
  freeBytes?: number;
  /** Time of the site's own latest backup, epoch ms. */
  backupAt?: number;
};

export type Order = {
  /** Idempotency key in the site's journal: `{upgrade}/{site}/{attempt}/{step}/{run|undo}`. */
  key: string;
  step: Step;
  direction: 'run' | 'undo';
  /** An agent refuses steps that are not in this plan. */
  planHash: string;
  /**
   * Workflow time of issue, epoch ms. The site rejects orders older than one it has started, which fences off a
   * disconnected worker.
   */
  givenAt: number;
  /** `PERENNIAL_SITE` and the like; no secrets, which the target adds by itself. */
  env: Record<string, string>;
};

/** `unknown`: the step was interrupted and no `check` could determine its result. A person must investigate. */
export type OrderOutcome = {
  result: 'done' | 'failed' | 'unknown';
  exitCode?: number;
  /** What it printed, or the first 100 kB and last 200 kB of that. The target's secrets are masked. */
  output: string;
  tookMs: number;
  /** The key was already in the journal, so nothing was re-run. */
  repeated: boolean;
};

/** A read-only script, such as a probe. */
export type Question = {
  script: string;
  /** An agent runs only scripts of this plan. */
  planHash: string;
  env: Record<string, string>;
  timeoutMs: number;
  /** Base64. The script finds the bytes in the file `$PERENNIAL_INPUT`, and deletes it. Never sent to an agent. */
  input?: string | Iterable<string>;
};

/** Exit code and the last 4,000 characters that it printed; one that takes too long has the exit code 124. */
export type QuestionAnswer = { exitCode: number; output: string };

/** Relative to the site's folder. */
export const artefactFolder = (planHash: string): string => `.perennial/artefacts/${planHash.slice(0, 12)}`;

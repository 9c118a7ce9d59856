/** What a check or a rollback step at a customer's site needs from the process that runs it. */
import type { SecretName } from '@perennial/domain/delivery/migration/plan/rules';
import { allowedAt, reservedFor, type SiteAllow } from '@perennial/domain/platform/net/allow';
import type { AgentBox } from './upgrade/agent/port.ts';

/** The site a step runs against; `connection` names a secret and never holds one. */
export type SiteTarget = {
  id?: string;
  /** Base address of the site's ERP. */
  url?: string;
  /** `secret:NAME` or `env:NAME`. */
  connection?: string;
  readOnlyConnection?: string;
  /** The only secrets that its probes get: each name that a probe may use, and the secret behind it. */
  secrets?: Record<string, SecretName>;
};

/**
 * One configured command. `{site}` and `{url}` in an argument stand for the site's id and base address. The
 * child's environment is `env` and nothing else: the worker's own settings hold secrets.
 */
export type CommandSpec = { file: string; args: string[]; env?: Record<string, string> };
export type CommandTable = Record<string, CommandSpec>;

export const isSecretName = (name: string): name is SecretName => /^(secret|env):/.test(name);

export type ConnectorDeps = {
  /** Answers the value behind a name; rejects when there is none. */
  resolveSecret: (name: SecretName) => Promise<string>;
  commands: CommandTable;
  /** Internal hosts and networks that this step may call over HTTP; public addresses need no entry. */
  allow: readonly string[];
  /** Hosts besides the site's `url` that may receive its secrets. */
  ownHosts?: readonly string[];
  /** Sent with HTTP rollback steps, so that a repeated attempt can be recognised at the other end. */
  idempotencyKey?: string;
};

/** What a process offers to steps of every tenant; a secret is looked for among those of the step's own. */
export type ConnectorHost = Pick<ConnectorDeps, 'commands'> & {
  /** Named by the operator, not by a register: whoever writes one does not open the network it is checked from. */
  siteAllow: readonly SiteAllow[];
  /** Folders of this machine in which steps of upgrades may run; none unless given. */
  siteFolders?: readonly SiteAllow[];
  resolveSecret: (name: SecretName, tenant: string) => Promise<string>;
  /** The box of tasks of a site's pull agent; without it no such site is worked on. */
  agentBox?: (of: { tenant: string; site: string; agent: string }) => AgentBox;
};

/** That host as one step at one site sees it. */
export const connectorsFor = (
  { resolveSecret, commands, siteAllow }: ConnectorHost,
  { tenant, site }: { tenant: string; site: string },
  idempotencyKey: string,
): ConnectorDeps => ({
  commands,
  allow: allowedAt(siteAllow, tenant, site),
  ownHosts: reservedFor(siteAllow, tenant, site),
  idempotencyKey,
  resolveSecret: (name) => resolveSecret(name, tenant),
});

/** `evidence` has at most 2000 characters. */
export type CheckOutcome = { result: 'pass' | 'fail'; evidence: string };
export type RollbackOutcome = { evidence: string };

import type { Scope } from '@perennial/domain/scope/rules';
import type { AgentAnswer, AgentTask } from '@perennial/domain/upgrade/agent/task';

/** A pull agent at a customer's site. */
export type SiteAgent = {
  tenant: string;
  id: string;
  site: string;
  customer: string;
  /** Ed25519, DER in base64: what its messages are judged by. */
  publicKey: string;
  createdAt: number;
  revokedAt?: number;
  /** Of its last message that was listened to. */
  seenAt?: number;
  /** See `platformHeader`. Agents of earlier releases report none. */
  platform?: string;
  rev: number;
};

/** Of the vendor, one pair for each agent. */
export type AgentKeys = { ours: string; theirs: string };

export interface AgentRepository {
  /**
   * With new keys: `privateKey` is the agent's and not kept, `vendorKey` is what it judges us by. One that was revoked may be
   * registered again. @throws DomainError `register.conflict` while it is there
   */
  register(
    scope: Scope,
    agent: Pick<SiteAgent, 'id' | 'site' | 'customer'>,
  ): Promise<{ agent: SiteAgent; privateKey: string; vendorKey: string }>;
  /** Undefined where there is none. */
  revoke(scope: Scope, id: string, reason: string): Promise<SiteAgent | undefined>;
  list(scope: Scope): Promise<SiteAgent[]>;
  /** Scope-free, for whoever judges its messages; `sign` does so with the vendor's key for it. */
  find(tenant: string, id: string): Promise<{ agent: SiteAgent; sign: (text: string) => string } | undefined>;
  seen(agent: SiteAgent, at: number, platform?: string): Promise<void>;
}

export type TaskNews = {
  answer?: AgentAnswer;
  /** Since the agent took the task or said that it works on it; without either, since the task was given. */
  silentMs: number;
};

/** What workers want of sites, and how it went. Scope-free: the callers know the tenant. */
export interface AgentTaskRepository {
  /** @throws DomainError `notFound` where the site has no such agent in service. */
  give(tenant: string, of: { agent: string; site: string; worker?: string }, task: AgentTask): Promise<void>;
  /** The `worker` of an open task of this agent. */
  workerOf(agent: SiteAgent, task: string): Promise<string | undefined>;
  /** Whoever looks keeps the task alive: one that nobody waits for any more is not told to the agent. */
  look(tenant: string, task: string): Promise<TaskNews>;
  /** Tasks the agent has neither answered nor works on. */
  take(agent: SiteAgent, working: readonly string[]): Promise<AgentTask[]>;
  /** Of tasks that are this agent's; the first answer stays. */
  answer(agent: SiteAgent, answers: readonly AgentAnswer[]): Promise<void>;
}

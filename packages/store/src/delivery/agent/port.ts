import type { AgentAnswer } from '@perennial/domain/delivery/upgrade/agent/task';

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

export type TaskNews = {
  answer?: AgentAnswer;
  /** Since the agent took the task or said that it works on it; without either, since the task was given. */
  silentMs: number;
};

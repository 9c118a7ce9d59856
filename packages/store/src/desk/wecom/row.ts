import type { ChannelRef } from '../channel/port.ts';

/** `{tenant}/{hash of the user id}`. `heard` is the customer's last message; `after` names the one that a message followed. */
export type KfChatRow = {
  _id: string;
  tenant: string;
  channel: string;
  heard: { id: string; at: number };
  sent: { msgid: string; delivery: string; after: string }[];
  expiresAt: Date;
};

export type KfSync = ChannelRef & {
  /** From the newest callback, and valid for ten minutes. It is useless without the account's secret. */
  token?: { value: string; at: number };
  /** Grows with each callback, so that one that arrives during a sync is not forgotten. */
  requests: number;
  failures: number;
};

/** `{tenant}/{channel}` */
export type KfSyncRow = KfSync & { _id: string; dueAt: number };

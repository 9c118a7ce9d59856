import { setTimeout as wait } from 'node:timers/promises';
import { ApiError, type Client, createClient } from '@perennial/client/client';
import type { Store } from '@perennial/features/store';
import type { MasterKey } from '@perennial/store/platform/master-key/ring';
import type { BackupResult } from '../backup/backup.ts';
import type { Report } from '../doctor/doctor.ts';
import type { CheckName, Component, Observe } from './protocol.ts';

/** The installation under test. The store only sets up and inspects; the steps go through the API, as users do. */
export type Context = {
  store: Store;
  masterKey: MasterKey;
  /** Of intake. */
  address: string;
  /** The scratch vendor. */
  tenant: string;
  /** Every API key and session token of this run. They exist nowhere else. */
  credentials: string[];
  /** How long to wait for background work. */
  waitMs: number;
  fetch: (url: string, init?: RequestInit) => Promise<Response>;
  diagnose: () => Promise<Report>;
  components: () => Promise<Component[]>;
  backUp: () => Promise<BackupResult>;
  countWorkflows: (tenant: string) => Promise<number>;
};

export type Check<C extends CheckName> = (context: Context, observe: Observe<C>) => Promise<void>;

export const clientOf = ({ address, fetch }: Context, apiKey?: string): Client =>
  createClient({ baseUrl: address, apiKey, fetch });

/** `accepted`, or the status and code of the refusal. @throws for an outage or a rate limit, which proves nothing. */
export const outcomeOf = async (request: Promise<unknown>): Promise<string> => {
  try {
    await request;
    return 'accepted';
  } catch (e) {
    if (!(e instanceof ApiError) || !e.problem || e.status >= 500 || e.status === 429) throw e;
    return `${e.status} ${e.problem.errors?.[0]?.code ?? e.problem.code}`;
  }
};

/** Returns the first value that is done, or the last one read in time. */
export const readUntil = async <T>(
  { waitMs }: Pick<Context, 'waitMs'>,
  read: () => Promise<T>,
  isDone: (value: T) => boolean = Boolean,
): Promise<T> => {
  const deadline = Date.now() + waitMs;
  for (;;) {
    const value = await read();
    if (isDone(value) || Date.now() >= deadline) return value;
    await wait(500);
  }
};

/** Allows for the clocks of two machines. */
export const isRecent = (instant: string, since: number): boolean =>
  Date.parse(instant) >= since - 10_000 && Date.parse(instant) <= Date.now() + 10_000;

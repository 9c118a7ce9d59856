/** Clients that work on tickets and send alerts at a bounded rate, retry as the API tells them to, and record every response. */
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { pick } from '@perennial/testkit/random';
import { steps } from '../driver.ts';
import { recoveryMs } from '../recovery.ts';
import type { Ack, Refusal } from './check.ts';

export type Load = {
  acks: Ack[];
  refusals: Refusal[];
  unanswered: string[];
  /** Clients that gave up. */
  failures: string[];
  /** Multiplies the rate and the number of concurrent clients. */
  factor: number;
  /** Opens a ticket that no client works on, and returns its number once its workflow runs. */
  openIdle: () => Promise<string>;
  /** Resolves when the clients that are running now have finished. */
  caughtUp: () => Promise<unknown>;
  /** Starts no more clients, and resolves when all have finished. */
  stop: () => Promise<void>;
};

const intervalMs = 2_000;
/** Keeps the load within what a small machine can serve. */
const maxClients = 4;

/** The event that each of `steps` causes. */
const eventOf: Record<string, string> = {
  'acknowledge': 'acknowledged',
  'triage': 'triaged',
  'respond': 'responded',
  'start': 'started',
  'updates': 'update-posted',
  'propose-fix': 'fix-proposed',
  'verify': 'resolved',
  'accept': 'accepted',
};

const site = { site: 'acme-shanghai', module: 'inventory' };

/** Each attempt goes to one of `addresses` at random, as through a load balancer without health checks. */
export const startLoad = (addresses: string[], key: string, random: () => number): Load => {
  const clients = new Set<Promise<unknown>>();

  const post = async (path: string, body: object, kind: string): Promise<string> => {
    const sentAt = Date.now();
    const headers = {
      'Authorization': `Bearer ${key}`,
      'Content-Type': 'application/json',
      'Idempotency-Key': randomUUID(),
    };
    // The pause is shorter than Retry-After, so that the load shows when service resumes.
    for (; Date.now() < sentAt + recoveryMs; await wait(500)) {
      const request = {
        method: 'POST',
        headers,
        body: JSON.stringify(body),
        signal: AbortSignal.timeout(15_000),
      };
      const reply = await fetch(`${pick(random, addresses)}${path}`, request)
        .then(async (response) => ({ response, text: await response.text() }))
        // A killed or frozen process sends no response.
        .catch(() => undefined);
      if (!reply) continue;
      const { response, text } = reply;
      if (response.ok) {
        const result = JSON.parse(text);
        const no: string = result.no ?? result.items[0].no;
        load.acks.push({ no, kind, sentAt, ackedAt: Date.now() });
        return no;
      }
      const { status } = response;
      load.refusals.push({ path, status, retryAfter: response.headers.get('Retry-After'), body: text });
      if (status < 500 && status !== 429) break;
    }
    throw new Error(`POST ${path} did not succeed`);
  };

  const open = (title: string, impact: string, urgency: string): Promise<string> => {
    const requester = { name: 'Wang Fang', email: 'wang.fang@acme.example' };
    return post('/v1/tickets', { ...site, title, description: title, impact, urgency, requester }, 'opened');
  };
  const workThrough = async (id: number): Promise<void> => {
    const no = await open(`ticket ${id}`, 'user', 'normal');
    for (const [command, body] of steps())
      await post(`/v1/tickets/${no}/${command}`, body, eventOf[command] ?? command);
  };
  const leaveUnanswered = async (id: number): Promise<void> => {
    load.unanswered.push(await open(`outage ${id}`, 'site', 'critical'));
  };
  const alert = async (id: number): Promise<void> => {
    const labels = { ...site, alertname: `Alert${id}`, severity: 'warning' };
    const alerts = [{ status: 'firing', labels, startsAt: new Date().toISOString(), fingerprint: `${id}` }];
    await post(
      '/v1/hooks/alertmanager',
      { version: '4', status: 'firing', groupKey: `${id}`, alerts },
      'opened',
    );
  };

  const kinds = [workThrough, leaveUnanswered, alert];
  let started = 0;
  const timer = setInterval(() => {
    for (let i = 0; i < load.factor && clients.size < maxClients * load.factor; i += 1) {
      started += 1;
      const client = (kinds[started % kinds.length] ?? alert)(started)
        .catch((error: unknown) => load.failures.push(`${error}`))
        .finally(() => clients.delete(client));
      clients.add(client);
    }
  }, intervalMs);

  const load: Load = {
    acks: [],
    refusals: [],
    unanswered: [],
    failures: [],
    factor: 1,
    openIdle: async () => {
      const no = await open('idle', 'user', 'normal');
      return post(`/v1/tickets/${no}/updates`, { text: 'Looking into it' }, 'update-posted');
    },
    caughtUp: () => Promise.all(clients),
    stop: async () => {
      clearInterval(timer);
      await Promise.all(clients);
    },
  };
  return load;
};

/** Collects what the checker needs: from MongoDB with the plain driver, and from an exported audit bundle. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Db, MongoClient } from 'mongodb';
import type { Evidence } from './check.ts';
import type { Load } from './load.ts';
import { replayAll } from './replay.ts';
import type { Cluster } from './start.ts';
import { until } from './until.ts';

type Sources = {
  cluster: Cluster;
  load: Load;
  webhookIds: ReadonlySet<string>;
  responseMs: number;
  key: string;
};

const isSettled = async (db: Db, breaches: number): Promise<boolean> => {
  const count = (name: string, filter: object) => db.collection(name).countDocuments(filter);
  const pending = [
    breaches - (await count('events', { 'event.kind': 'clock-breached' })),
    await count('jobs', { kind: { $in: ['start', 'notice'] } }),
    await count('deliveries', { state: 'queued', channel: { $in: ['webhook', 'email'] } }),
    await count('audit', { unsealed: { $exists: true } }),
  ];
  return pending.every((rows) => rows <= 0);
};

const readAudit = async ({ cluster, key }: Sources): Promise<Pick<Evidence, 'audited' | 'auditError'>> => {
  const folder = join(cluster.dir, 'bundle');
  await cluster.cli(['audit', 'export', '--period', `${new Date().getFullYear()}`, '--out', folder], {
    PERENNIAL_INTAKE: cluster.replicas[0]?.intake ?? '',
    PERENNIAL_REPORTING: cluster.replicas[0]?.reporting ?? '',
    PERENNIAL_KEY: key,
  });
  const auditError = await promisify(execFile)('python3', [join(folder, 'verify.py')]).then(
    () => undefined,
    (error: Error & { stdout?: string }) => `${error.message} ${error.stdout}`,
  );
  const parts = await readdir(join(folder, 'events'));
  const lines = parts.flatMap((part) =>
    readFileSync(join(folder, 'events', part), 'utf8')
      .trim()
      .split('\n'),
  );
  const audited = lines.flatMap((line) => {
    const { stream, seq } = JSON.parse(line);
    return stream.startsWith('ticket/') ? [{ no: stream.slice('ticket/'.length), seq }] : [];
  });
  return { audited, auditError };
};

/** Waits for the queues to drain first. If they do not, the checker names what is missing. */
export const collectEvidence = async (
  sources: Sources,
  say: (line: string) => void,
): Promise<Omit<Evidence, 'faultsInjected'>> => {
  const { cluster, load, webhookIds, responseMs } = sources;
  await using client = new MongoClient(cluster.mongodb.uri);
  const db = client.db();
  await until('the queues to drain', () => isSettled(db, load.unanswered.length), 1_000).catch(
    (error: Error) => say(error.message),
  );
  const read = (name: string) => db.collection(name).find().toArray();
  const tickets = (await read('tickets')).map(({ record }) => record);
  const workflowIds = tickets.map(({ tenant, no }) => `ticket/${tenant}/${no}`);
  return {
    acks: load.acks,
    refusals: load.refusals,
    unanswered: load.unanswered,
    responseMs,
    tickets: tickets.map(({ no, openedAt }) => ({ no, openedAt })),
    events: (await read('events')).map(({ no, seq, event: { kind, at } }) => ({ no, seq, kind, at })),
    bookings: (await read('breaches')).map(({ ticket }) => ({ no: ticket })),
    delivered: [...webhookIds].flatMap((id) => {
      const [, no, seq] = /^ticket\/[^/]+\/([^/]+)\/(\d+)\//.exec(id) ?? [];
      return no ? [{ no, seq: Number(seq) }] : [];
    }),
    ...(await readAudit(sources)),
    replays: await replayAll(sources, workflowIds),
  };
};

/** What the blocking collector costs a MySQL 8 server, while one transaction locks 50,000 rows and 20 sessions wait. */
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { runProbe } from '@perennial/connectors/probe/run';
import { startMysql } from '@perennial/connectors/testing/mysql';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { type Connection, createConnection, type RowDataPacket } from 'mysql2/promise';
import type { Part } from '../part.ts';

const waiters = 20;

const lockRows = `SET cte_max_recursion_depth = 50000, GLOBAL innodb_lock_wait_timeout = 600;
  CREATE TABLE lot (id int PRIMARY KEY, qty int);
  INSERT INTO lot WITH RECURSIVE n (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM n WHERE id < 50000) SELECT id, 0 FROM n;
  BEGIN; UPDATE lot SET qty = 1`;

/** User and system time, which Linux counts in hundredths of a second. */
const cpuSeconds = (pid: string): number => {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ').slice(13, 15);
  return (Number(user) + Number(system)) / 100;
};

export const collector: Part<unknown> = async (_, reps) => {
  const server = await startMysql();
  const sessions: Connection[] = [];
  const connect = async (): Promise<Connection> => {
    const session = await createConnection({
      allowPublicKeyRetrieval: true,
      uri: server.url(),
      multipleStatements: true,
    });
    sessions.push(session);
    return session;
  };
  try {
    const holder = await connect();
    const [[settings]] = await holder.query<RowDataPacket[]>('SELECT @@pid_file AS file');
    const pid = readFileSync(settings?.file, 'utf8').trim();
    await holder.query(lockRows);
    const updates: Promise<unknown>[] = [];
    for (let id = 1; id <= waiters; id += 1)
      updates.push((await connect()).query(`UPDATE lot SET qty = 2 WHERE id = ${id}`));
    const site = { allow: [], database: async () => ({ url: server.url(), trusted: true }) };
    const used: number[] = [];
    for (let rep = 0; rep < reps; rep += 1) {
      // Shorter waits are not reported.
      await wait(2_000);
      const before = cpuSeconds(pid);
      const { collected } = await runProbe(
        { how: 'collector', kind: 'blocking', databases: [], ifGranted: [], excluded: [] },
        site,
        { inputs: ['{}'] },
      );
      used.push(cpuSeconds(pid) - before);
      if (collected?.anomalies[0]?.count !== waiters)
        throw new Error('The collector did not find the waiting sessions');
    }
    await Promise.all([holder.query('ROLLBACK'), ...updates]);
    return [resultOf('collector_server_cpu', used, 's', { op: '<=', target: 0.2 })];
  } finally {
    for (const session of sessions) session.destroy();
    await server.stop();
  }
};

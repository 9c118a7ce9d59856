/** Read-only SQL. The role and the transaction prevent writes. */

import { hash } from 'node:crypto';
import { type Probe, probeLimits } from '@perennial/domain/prevention/probe/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import { isMysqlAddress } from '../database/mysql/address.ts';
import { codedEvidence } from '../evidence.ts';
import { GuardedSocket } from '../sql/guarded-socket.ts';
import { rowDigest } from './digest.ts';
import { keepSession, takeSession } from './idle-sessions.ts';
import { mysqlReader } from './mysql.ts';
import { errorCodeOf } from './outage.ts';
import { type Finding, numberIn, type ProbeSite, shownValue } from './port.ts';
import { postgresReader } from './postgres.ts';
import type { Reader, Row } from './reader.ts';

const recheckMs = 5 * 60_000;
/** When each connection's role was last seen to be read-only. The check reads the whole catalogue. */
const checkedAt = new Map<string, number>();

const requireReadOnly = async (url: string, reader: Reader): Promise<void> => {
  const key = hash('sha256', url);
  if (Date.now() - (checkedAt.get(key) ?? 0) < recheckMs) return;
  const privilege = await reader.writePrivilege();
  if (privilege) throw new CodedError(msg('probe.mayWrite', { privilege }));
  checkedAt.set(key, Date.now());
};

export type SqlOptions = {
  inputs?: readonly string[] | undefined;
  /** Reuses a database session, and keeps it for a while. Not for monitors, which must see that connecting works. */
  keepSession?: boolean;
  /** Accepts a role that could write, as tickets and upgrades do. The transaction is still read-only. */
  anyRole?: boolean;
  /** Must see the latest writes, so a replica does not serve it. */
  isCurrent?: boolean;
  /** Reads every row, and adds their `digest` to the result. */
  whole?: boolean;
  signal?: AbortSignal;
};

type SqlProbe = Probe & { how: 'sql' };

/** While a result is streamed, the size limit applies to each row. */
const maxRowBytes = 64_000_000;

/** As a URL, or as a connection string of ADO.NET or ODBC. */
const sqlServer = /^(jdbc:)?(mssql|sqlserver)\b|(^|;) *(data source|server|initial catalog) *=/i;

export const readerFor = (url: string): typeof postgresReader => {
  if (isMysqlAddress(url)) return mysqlReader;
  if (/^postgres(ql)?:\/\//.test(url)) return postgresReader;
  throw new CodedError(msg(sqlServer.test(url) ? 'probe.sqlServer' : 'probe.notDatabaseUrl'));
};

/** Each returns a row on a replica. */
export const replicaQueries = {
  postgresql: 'SELECT 1 WHERE pg_is_in_recovery()',
  mysql: "SELECT 1 FROM DUAL WHERE CONCAT(@@read_only) NOT IN ('0', 'OFF')",
};

class ReplicaError extends CodedError {}

const runQuery = async (
  { query, maxRows = 1, timeoutMs }: SqlProbe,
  site: ProbeSite,
  { inputs = [], keepSession: keeps = false, anyRole, isCurrent, whole, signal }: SqlOptions,
): Promise<Finding> => {
  const { url, ...reach } = await site.database();
  const open = readerFor(url);
  const key = hash('sha256', JSON.stringify([url, reach, site.allow, timeoutMs]));
  const idle = keeps ? takeSession(key) : undefined;
  const socket = idle?.socket ?? new GuardedSocket({ allow: site.allow, ...reach });
  let readBefore = socket.bytesRead;
  const maxBytes = whole ? maxRowBytes : probeLimits.responseBytes;
  let isKept = false;
  const began = Date.now();
  const tooLarge = (): Error | undefined =>
    socket.bytesRead - readBefore > maxBytes
      ? new Error(`The result exceeds ${maxBytes / 1e6} MB`)
      : undefined;
  // The drivers buffer a whole row, however large, and wait for a silent server for ever.
  const cutOff = Promise.withResolvers<never>();
  const watchdog = setInterval(() => {
    if (signal?.aborted) cutOff.reject(signal.reason);
    else if (tooLarge()) cutOff.reject(tooLarge());
    else if (Date.now() - began > timeoutMs)
      cutOff.reject(
        Object.assign(new CodedError(msg('probe.timeout', { ms: timeoutMs })), { name: 'TimeoutError' }),
      );
  }, 20);
  const scan = async (reader: Reader): Promise<Pick<Finding, 'digest'> & { rows: Row[] }> => {
    const digest = rowDigest();
    const rows: Row[] = [];
    await reader.scan(query, (row) => {
      readBefore = socket.bytesRead;
      digest.add(row);
      if (rows.length <= maxRows) rows.push(row);
    });
    return { rows, digest: digest.end() };
  };
  const read = async (): Promise<Finding> => {
    const reader = idle?.reader ?? (await open(url, socket, timeoutMs));
    if (
      isCurrent &&
      (await reader.runOwn(replicaQueries[isMysqlAddress(url) ? 'mysql' : 'postgresql'])).length > 0
    )
      throw new ReplicaError(msg('probe.replica'));
    await (anyRole ? reader.requireQuery?.(query) : requireReadOnly(url, reader));
    const { rows, ...rest } = whole ? await scan(reader) : await reader.read(query, inputs, maxRows + 1);
    await (keeps ? reader.finish() : reader.close());
    const first = rows[0]?.[0];
    if (tooLarge()) throw tooLarge();
    isKept = keeps && !socket.destroyed;
    if (isKept) keepSession(key, { socket, reader });
    return {
      outcome: 'ok',
      ...numberIn(first),
      ...rest,
      rows: rows.slice(0, maxRows),
      ...(rows.length > maxRows && { truncated: true }),
      ...codedEvidence(msg('probe.query', { value: shownValue(first) })),
    };
  };
  try {
    return await Promise.race([read(), cutOff.promise]);
  } finally {
    clearInterval(watchdog);
    if (!isKept) socket.destroy();
  }
};

export const isPermissionDenied = (error: unknown): boolean =>
  /^(?:42501|ER_\w+ACCESS_DENIED_ERROR)$/.test(errorCodeOf(error) ?? '');

export const probeSql = (probe: SqlProbe, site: ProbeSite, options: SqlOptions): Promise<Finding> =>
  runQuery(probe, site, options).catch((error: unknown) => {
    const { primaryDatabase: database, mayFallBack } = site;
    if (!database || !(error instanceof ReplicaError || (mayFallBack && isPermissionDenied(error))))
      throw error;
    return runQuery(probe, { ...site, database }, { ...options, isCurrent: false });
  });

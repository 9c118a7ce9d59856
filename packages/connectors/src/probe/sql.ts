/** Read-only SQL. The role and the transaction prevent writes; the text of the query is not inspected. */

import { hash } from 'node:crypto';
import { type Probe, probeLimits } from '@perennial/domain/probe/rules';
import { isMysqlAddress } from '../database/mysql/address.ts';
import { evidenceOf } from '../evidence.ts';
import { shownValue } from '../sql/first-value.ts';
import { GuardedSocket } from '../sql/guarded-socket.ts';
import { keepSession, takeSession } from './idle-sessions.ts';
import { mysqlReader } from './mysql.ts';
import { type Finding, numberIn, type ProbeSite } from './port.ts';
import { postgresReader } from './postgres.ts';
import type { Reader } from './reader.ts';

const recheckMs = 5 * 60_000;
/** When each connection's role was last seen to be read-only. The check reads the whole catalogue. */
const checkedAt = new Map<string, number>();

const requireReadOnly = async (url: string, reader: Reader): Promise<void> => {
  const key = hash('sha256', url);
  if (Date.now() - (checkedAt.get(key) ?? 0) < recheckMs) return;
  const privilege = await reader.writePrivilege();
  if (privilege) throw new Error(`The database role ${privilege}. Use a role that can only read.`);
  checkedAt.set(key, Date.now());
};

export const probeSql = async (
  { query, maxRows = 1, timeoutMs }: Probe & { how: 'sql' },
  site: ProbeSite,
  inputs: readonly string[],
  keeps = false,
): Promise<Finding> => {
  const { url, trusted } = await site.database();
  const open = isMysqlAddress(url)
    ? mysqlReader
    : /^postgres(ql)?:\/\//.test(url)
      ? postgresReader
      : undefined;
  if (!open) throw new Error('The connection must be a postgres:// or mysql:// URL');
  const key = hash('sha256', JSON.stringify([url, trusted, site.allow, timeoutMs]));
  const idle = keeps ? takeSession(key) : undefined;
  const socket = idle?.socket ?? new GuardedSocket({ allow: site.allow, trusted });
  const readBefore = socket.bytesRead;
  let isKept = false;
  const began = Date.now();
  const tooLarge = (): Error | undefined =>
    socket.bytesRead - readBefore > probeLimits.responseBytes
      ? new Error(`The result exceeds ${probeLimits.responseBytes / 1e6} MB`)
      : undefined;
  // The drivers buffer a whole row, however large, and wait for a silent server for ever.
  const cutOff = Promise.withResolvers<never>();
  const watchdog = setInterval(() => {
    if (tooLarge()) cutOff.reject(tooLarge());
    else if (Date.now() - began > timeoutMs)
      cutOff.reject(new DOMException(`No result within ${timeoutMs} ms`, 'TimeoutError'));
  }, 20);
  const read = async (): Promise<Finding> => {
    const reader = idle?.reader ?? (await open(url, socket, timeoutMs));
    await requireReadOnly(url, reader);
    const { columns, rows } = await reader.read(query, inputs, maxRows + 1);
    await (keeps ? reader.finish() : reader.close());
    const first = rows[0]?.[0];
    if (tooLarge()) throw tooLarge();
    isKept = keeps && !socket.destroyed;
    if (isKept) keepSession(key, { socket, reader });
    return {
      ...{ outcome: 'ok', ...numberIn(first), columns, rows: rows.slice(0, maxRows) },
      ...(rows.length > maxRows && { truncated: true }),
      evidence: evidenceOf(`The query returned ${shownValue(first)}`),
    };
  };
  try {
    return await Promise.race([read(), cutOff.promise]);
  } finally {
    clearInterval(watchdog);
    if (!isKept) socket.destroy();
  }
};

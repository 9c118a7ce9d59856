/** The site agent's end of a database link. All of its connections are outbound. */

import { randomUUID } from 'node:crypto';
import { connect } from 'node:net';
import { pipeline } from 'node:stream';
import { signText } from '@perennial/domain/delivery/upgrade/agent/keys';
import { signatureHeader } from '@perennial/domain/delivery/upgrade/agent/rules';
import type { AgentAnswer } from '@perennial/domain/delivery/upgrade/agent/task';
import { WebSocket } from 'ws';
import type { ExchangeOptions } from '../../upgrade/agent/exchange.ts';
import { type AgentEndpoint, addressText } from './dial.ts';
import { confineTo } from './postgres-login.ts';
import { byteStream, keepAlive, readyMessage, socketOptions } from './websocket.ts';

export type LinkOptions = Pick<ExchangeOptions, 'config' | 'now'> & {
  /** `host:port` allows a whole server, and `host:port/database` one PostgreSQL database. */
  databases?: readonly string[] | undefined;
  log: (line: string) => void;
};

/** Sockets that wait for use, so that a new session needs no handshake across the internet. */
const spares = 4;
const timeoutMs = 10_000;

const openSocket = ({ config, now }: LinkOptions, task: string): WebSocket => {
  const path = `/agents/${encodeURIComponent(config.tenant)}/${config.id}/links/${task}/${now()}/${randomUUID()}`;
  const url = new URL(path, config.url);
  return new WebSocket(url, {
    ...socketOptions,
    handshakeTimeout: timeoutMs,
    headers: { [signatureHeader]: signText(path, config.key) },
    // Masking protects proxies from scripts in a browser. Here it would only cost a pass over every byte at each end.
    generateMask: (mask) => void mask.fill(0),
  });
};

/** What the agent's file allows of the request: the whole server, one database, or nothing. */
const allowedOf = (
  entries: readonly string[],
  { host, port, database }: AgentEndpoint,
): AgentEndpoint | undefined => {
  const names = entries
    .map((entry) => entry.split('/'))
    .filter(([server]) => server?.toLowerCase() === addressText({ host, port }))
    .map(([, name]) => name);
  if (names.includes(undefined)) return { host, port };
  return names.includes(database) ? { host, port, database } : undefined;
};

const connectDatabase = (
  socket: WebSocket,
  { database: only, ...endpoint }: AgentEndpoint,
  log: LinkOptions['log'],
): void => {
  // Reading ahead would fetch the small pieces one by one that `byteStream` lets collect.
  const unbuffered = { readableHighWaterMark: 1 };
  const database = connect({
    ...endpoint,
    ...unbuffered,
    noDelay: true,
    keepAlive: true,
    timeout: timeoutMs,
  });
  const fail = (code: string): void => {
    database.destroy();
    socket.send(code, () => socket.close());
  };
  const onError = ({ code = 'ECONNRESET' }: NodeJS.ErrnoException): void => fail(code);
  database.once('error', onError).once('timeout', () => fail('ETIMEDOUT'));
  // A session that is left open would keep its locks.
  socket.once('close', () => database.destroy());
  database.once('connect', () => {
    database.setTimeout(0).off('error', onError);
    socket.send(readyMessage);
    const link = byteStream(socket);
    const refuse = (): void => {
      log(`refused a session that is not an unencrypted PostgreSQL login to ${JSON.stringify(only)}`);
      socket.close();
    };
    if (only === undefined) pipeline(link, database, link, () => socket.close());
    else pipeline(link, confineTo(only, database, refuse), database, link, () => socket.close());
  });
};

/** Keeps spare sockets open until the worker closes one or the link breaks. Sessions in use outlive the task. */
export const serveLink = async (
  options: LinkOptions,
  task: string,
  requested: AgentEndpoint,
  signal: AbortSignal,
): Promise<Omit<AgentAnswer, 'id'>> => {
  const allowed = allowedOf(options.databases ?? [], requested);
  const address = JSON.stringify(
    addressText(requested) + (requested.database ? `/${requested.database}` : ''),
  );
  if (!allowed) {
    options.log(`refused a connection to ${address}, which is not in "databases"`);
    return { refused: "The database is not in the agent's `databases`.", notPlanned: true };
  }
  options.log(`a migration connects to ${address}`);
  const waiting = new Set<WebSocket>();
  const ended = Promise.withResolvers<Omit<AgentAnswer, 'id'>>();
  const addSpare = (): void => {
    const socket = openSocket(options, task);
    const stop = (): void => socket.terminate();
    waiting.add(socket);
    keepAlive(socket);
    signal.addEventListener('abort', stop);
    socket.once('error', ({ message }) => {
      if (waiting.has(socket)) ended.resolve({ unavailable: message.slice(0, 1_000) });
    });
    socket.once('close', () => {
      signal.removeEventListener('abort', stop);
      if (waiting.has(socket)) ended.resolve({});
    });
    socket.once('message', () => {
      if (!waiting.delete(socket)) return;
      connectDatabase(socket, allowed, options.log);
      addSpare();
    });
  };
  signal.throwIfAborted();
  for (let i = 0; i < spares; i += 1) addSpare();
  const answer = await ended.promise;
  for (const socket of waiting) socket.terminate();
  waiting.clear();
  if (answer.unavailable) options.log(`the link to the vendor failed: ${answer.unavailable}`);
  return answer;
};

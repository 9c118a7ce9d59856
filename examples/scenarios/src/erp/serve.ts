/** The ERP as its users see it: a page of the stock, and movements they book. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import pg from 'pg';
import { book } from './book.ts';
import { dbOf, inTransaction } from './database.ts';
import type { Place } from './place.ts';
import type { Movement, Release, Row } from './release.ts';

const escaped = (value: string | null): string =>
  (value ?? '').replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

const page = ({ version }: Release, rows: readonly Row[]): string => `<!doctype html>
<html lang="zh-CN"><meta charset="utf-8"><title>ERP ${version}</title>
<h1>库存 Stock <small>${version}</small></h1>
<table>${rows
  .map(
    (row) =>
      `<tr>${Object.values(row)
        .map((value) => `<td>${escaped(value)}</td>`)
        .join('')}</tr>`,
  )
  .join('\n')}</table>
</html>`;

const jsonOf = (body: string): unknown => {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
};

const movementOf = (body: unknown): Movement | undefined => {
  if (typeof body !== 'object' || body === null) return undefined;
  const fields = new Map(Object.entries(body));
  const field = (name: string): string => String(fields.get(name) ?? '');
  const movement = {
    id: field('id'),
    item: field('item'),
    place: field('place'),
    lot: field('lot'),
    qty: field('qty'),
  };
  const whole =
    /^\w+-\w+$/.test(movement.place) &&
    /^L\d{4}-\w+$/.test(movement.lot) &&
    /^-?\d+(\.\d+)?$/.test(movement.qty);
  return whole && movement.id !== '' && movement.item !== '' ? movement : undefined;
};

const isRefusal = (error: unknown): boolean =>
  error instanceof pg.DatabaseError && /^2[23]/.test(error.code ?? '');

/** Answers from the start that it is not ready yet, and resolves once it is. */
export const serve = async (
  place: Place,
  { database, port }: { database: string; port: number },
): Promise<void> => {
  const release = await place.release(await place.version());
  let isReady = false;
  const pool = new pg.Pool({
    connectionString: database,
    application_name: 'erp',
    max: 4,
    idleTimeoutMillis: 1_000,
  });
  // The database may end idle connections, as for a copy of it.
  pool.on('error', () => undefined);
  /** Movements under way: whoever closes the system waits for them. */
  let busy = 0;

  const post = async (request: IncomingMessage): Promise<[number, object]> => {
    const movement = movementOf(jsonOf(await text(request)));
    if (!movement) return [422, { error: 'a movement has id, item, place, lot and qty' }];
    busy += 1;
    const client = await pool.connect().catch((error: unknown) => {
      busy -= 1;
      throw error;
    });
    try {
      if (place.isClosed()) return [503, { error: 'maintenance' }];
      await inTransaction(client, (db) => book(db, release, movement));
      return [201, { id: movement.id }];
    } catch (error) {
      if (isRefusal(error)) return [409, { error: error instanceof Error ? error.message : '' }];
      throw error;
    } finally {
      client.release();
      busy -= 1;
    }
  };

  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const json = (status: number, body: object): void => {
      response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
    };
    if (!isReady) return json(503, { starting: release.version });
    if (request.method === 'POST' && request.url === '/movements') return json(...(await post(request)));
    if (request.url === '/health') {
      await pool.query('SELECT 1');
      return json(200, { version: release.version, closed: place.isClosed(), busy });
    }
    if (request.url !== '/') return json(404, { error: 'there is no such page' });
    if (place.isClosed()) return json(503, { error: 'maintenance' });
    const rows = await dbOf(pool).query('SELECT * FROM stock ORDER BY item_no, lot LIMIT 100');
    response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).end(page(release, rows));
  };

  const server = createServer((request, response) => {
    answer(request, response).catch((error: unknown) => {
      process.stderr.write(`${String(error)}\n`);
      if (!response.headersSent) response.writeHead(500);
      response.end();
    });
  });
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  process.once('SIGTERM', () => {
    server.close();
    server.closeIdleConnections();
    void pool.end().finally(() => process.exit(0));
  });
  await release.start?.(await place.faults());
  isReady = true;
};

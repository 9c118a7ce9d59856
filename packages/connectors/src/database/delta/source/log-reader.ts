/** Converts replication log messages to row changes. */

import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import { nameOf } from '../../postgres/identifier.ts';
import type { StrictDecoder } from '../../text-decoder.ts';
import { CannotFollow, type CapturedTable, type Change } from '../ports.ts';
import { parseMessage, type Relation, type Tuple } from './pgoutput.ts';

const fieldOf = (bytes: Uint8Array, decoder: StrictDecoder): Field => {
  try {
    return decoder.decode(bytes);
  } catch {
    return { bytes, undecodable: true };
  }
};

/** Throws if the key value is missing or undecodable, since the row could not be looked up. */
const keyText = (
  table: string,
  column: string,
  tuples: readonly Tuple[],
  at: number,
  decoder: StrictDecoder,
): string => {
  const value = tuples.map((tuple) => tuple[at]).find((v) => v !== undefined && v !== null);
  if (value === undefined || value === null)
    throw new CannotFollow(msg('capture.logLacksKey', { table, column }));
  const field = fieldOf(value, decoder);
  if (typeof field === 'string') return field;
  throw new CannotFollow(
    msg('capture.keyColumnEncoding', { column, table, hex: Buffer.from(value).toString('hex') }),
  );
};

export type Decoded = { items: Change[]; end?: string; committedAtMs?: number };

/** Decodes one peek of the log. Each peek resends the relation messages. */
export class LogReader {
  readonly #relations = new Map<number, { relation: Relation; at: number[]; key: readonly string[] }>();
  readonly #followed: ReadonlyMap<string, readonly string[]>;
  readonly #decoder: StrictDecoder;
  readonly #schema: string;

  constructor(schema: string, tables: readonly CapturedTable[], decoder: StrictDecoder) {
    this.#schema = schema;
    this.#followed = new Map(tables.map(({ table, key }) => [table, key]));
    this.#decoder = decoder;
  }

  read(bytes: Buffer): Decoded {
    const message = parseMessage(bytes);
    switch (message.kind) {
      case 'begin':
        return { items: [], committedAtMs: message.committedAtMs };
      case 'commit':
        return { items: [], end: message.end };
      case 'relation': {
        const relation = { ...message.relation, table: nameOf(this.#schema, message.relation) };
        const key = this.#followed.get(relation.table);
        const at = key?.map((name) => relation.columns.findIndex((column) => column.name === name)) ?? [];
        // Changes under another name of the table or of its key are skipped: renaming has changed its fingerprint.
        if (key && !at.includes(-1)) this.#relations.set(relation.oid, { relation, key, at });
        else this.#relations.delete(relation.oid);
        return { items: [] };
      }
      case 'truncate': {
        const tables = message.oids.flatMap((oid) => this.#relations.get(oid)?.relation.table ?? []);
        return { items: tables.map((table) => ({ table, key: [], op: 'truncate' })) };
      }
      case 'insert':
        return { items: this.#item(message.oid, 'insert', [message.row]) };
      case 'delete':
        return { items: this.#item(message.oid, 'delete', [message.old.tuple], message.old) };
      case 'update': {
        const { oid, row, old } = message;
        const [now] = this.#item(oid, 'update', old ? [row, old.tuple] : [row], old);
        if (now === undefined) return { items: [] };
        const [before] = old ? this.#item(oid, 'delete', [old.tuple], old) : [];
        if (before === undefined || before.key.every((v, i) => v === now.key[i])) return { items: [now] };
        return { items: [before, { table: now.table, key: now.key, op: 'insert' }] };
      }
      case 'other':
        return { items: [] };
    }
  }

  #item(
    oid: number,
    op: Change['op'],
    tuples: readonly Tuple[],
    old?: { of: 'key' | 'row'; tuple: Tuple },
  ): Change[] {
    const known = this.#relations.get(oid);
    if (known === undefined) return [];
    const { relation, at, key } = known;
    const { table, columns } = relation;
    const item = {
      table,
      op,
      key: at.map((place, i) => keyText(table, key[i] ?? '', tuples, place, this.#decoder)),
    };
    if (old?.of !== 'row') return [item];
    const fields = columns.flatMap(({ name }, i): [string, Field][] => {
      const value = old.tuple[i];
      if (value === undefined) return [];
      return [[name, value === null ? null : fieldOf(value, this.#decoder)]];
    });
    return [{ ...item, old: Object.fromEntries(fields) }];
  }
}

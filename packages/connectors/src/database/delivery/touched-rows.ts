/** The keys of the rows that one pull must read again, in a temporary table for each table of the mirror. */
import type pg from 'pg';
import { ownRows } from '../mapping/ownership.ts';
import { ident, identList, qualified } from '../postgres/identifier.ts';
import type { Cascade } from './cutover-port.ts';
import { copyExisting, createBare, keySql } from './mirror.ts';
import type { LivePart } from './mirror-state.ts';
import type { DeliveryPort, MirrorTable } from './port.ts';
import { contentText, keyIn } from './staged-rows.ts';

/** The temporary tables of a table's touched keys, and of the rows that the target has for them. */
export type Touched = { table: MirrorTable; keys: string; rows: string };

export const sameKey = (key: readonly string[], left: string, right: string): string =>
  `(${keyIn(left, key)}) = (${keyIn(right, key)})`;

export class TouchedRows {
  readonly tables = new Map<string, Touched>();
  readonly #client: pg.Client;

  constructor(client: pg.Client) {
    this.#client = client;
  }

  /** `isGone`: the row was deleted, even if it exists again, so its deletion may have cascaded. */
  addLogged(table: MirrorTable, writes: readonly { key: string; isGone: boolean }[]): Promise<number> {
    return this.#add(
      table,
      `VALUES ${writes.map(({ key, isGone }) => `(${keySql(table, key)}, ${isGone})`)}`,
    );
  }

  /** The rows that refer, in the mirror, to those that are gone. Returns how many of them are news. */
  async addChildren({ table, columns, references, onDelete }: Cascade, child: MirrorTable): Promise<number> {
    const parent = this.tables.get(table);
    if (!parent) return 0;
    return this.#add(
      child,
      `SELECT ${keyIn('c', child.key)}, ${onDelete === 'delete'} FROM ${parent.keys} k
       JOIN ${qualified('public', table)} p ON ${sameKey(parent.table.key, 'p', 'k')}
       JOIN ${qualified('public', child.name)} c ON (${keyIn('c', columns)}) = (${keyIn('p', references)}) WHERE k.perennial_gone`,
    );
  }

  /** Compares a whole table with the target. Of a written one, the mirror knows only the mapped columns. */
  async addDiffering(
    port: Pick<DeliveryPort, 'read'>,
    table: MirrorTable,
    parts: readonly LivePart[],
  ): Promise<void> {
    const [copy, own] = ['pg_temp.perennial_copy', qualified('public', table.name)];
    await createBare(this.#client, copy, table);
    await copyExisting(this.#client, port, table, { into: copy });
    await this.#client.query(`ANALYZE ${copy}`);
    const compared =
      parts.length > 0 ? parts : [{ mapped: table.columns.map(({ name }) => name), shared: undefined }];
    const differences = compared.map(
      ({ mapped, shared }) =>
        `(${contentText(table, 't', mapped)} IS DISTINCT FROM ${contentText(table, 'c', mapped)} AND ${ownRows(shared)})`,
    );
    const first = ident(table.key[0] ?? '');
    await this.#add(
      table,
      `SELECT ${identList(table.key)}, false FROM ${own} t FULL JOIN ${copy} c USING (${identList(table.key)})
       WHERE t.${first} IS NULL OR c.${first} IS NULL OR ${differences.join(' OR ')}`,
    );
    await this.#client.query(`DROP TABLE ${copy}`);
  }

  async #create(table: MirrorTable): Promise<Touched> {
    const [keys, rows] = [
      `pg_temp.perennial_keys_${this.tables.size}`,
      `pg_temp.perennial_rows_${this.tables.size}`,
    ];
    await createBare(this.#client, rows, table);
    await createBare(this.#client, keys, {
      ...table,
      columns: table.columns.filter(({ name }) => table.key.includes(name)),
    });
    await this.#client.query(
      `ALTER TABLE ${keys} ADD perennial_gone boolean, ADD perennial_read boolean DEFAULT false, ADD PRIMARY KEY (${identList(table.key)})`,
    );
    this.tables.set(table.name, { table, keys, rows });
    return { table, keys, rows };
  }

  /** `rows` is a query of keys, each with whether it is gone. */
  async #add(table: MirrorTable, rows: string): Promise<number> {
    const { keys } = this.tables.get(table.name) ?? (await this.#create(table));
    const key = identList(table.key);
    const { rowCount } = await this.#client.query(
      `INSERT INTO ${keys} AS known (${key}, perennial_gone)
       SELECT ${key}, bool_or(perennial_gone) FROM (${rows}) given (${key}, perennial_gone) GROUP BY ${key}
       ON CONFLICT (${key}) DO UPDATE SET perennial_gone = true WHERE excluded.perennial_gone AND NOT known.perennial_gone`,
    );
    return rowCount ?? 0;
  }
}

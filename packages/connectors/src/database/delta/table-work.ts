/** One table's part of a batch, step by step, within the batch's transaction. */

import type { TargetRow } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import type { XXHashAPI } from 'xxhash-wasm';
import { addRuleCounts, subtractRejected } from '../ledger/add-rule-counts.ts';
import { LineStore } from '../load/line-store.ts';
import { refusal } from '../load/refusal.ts';
import { RuleCounts } from '../load/rule-counts.ts';
import { tableWriter } from '../load/table-writer.ts';
import { type TableLines, writeRows } from '../load/write-rows.ts';
import { ownRows } from '../mapping/ownership.ts';
import type { WriteSpec } from '../ports.ts';
import { textRows } from '../postgres/session.ts';
import { cascadedBy, keyMoves, moveKey, recordCascaded } from './cascades.ts';
import { lockDelta, type Net, settleDelta } from './claim.ts';
import { type Decision, decide, releasedBy } from './decide.ts';
import type { Mapped, WantedRow } from './map-changes.ts';
import type { OpenTable } from './open-delta.ts';
import { overwriter } from './overwriter.ts';
import { json, keyOfJson, ownersOf, saveOwners } from './owners.ts';
import {
  type Entry,
  entriesOf,
  type HeldRow,
  quarantineChanges,
  settleEntries,
  waitsForOthers,
} from './quarantine.ts';
import { deleteRows, type Line, readLines, rowsWith, unreferenced } from './target-rows.ts';
import { unchangedRows } from './unchanged.ts';

type Key = readonly string[];

export type TableResult = {
  name: string;
  written: number;
  removed: number;
  heldBack: number;
  pending: number;
};

export class TableWork {
  readonly #client: pg.Client;
  readonly #hash: XXHashAPI;
  readonly #schema: string;
  readonly #table: OpenTable;
  readonly #mapped: Mapped;
  #net: Net | undefined;
  #entries: ReadonlyMap<string, readonly Entry[]> = new Map();
  #there = new Map<string, Line>();
  #decision: Decision = { write: [], remove: [], held: [] };
  #held: HeldRow[] = [];
  #leaving = new Set<string>();
  #pending = new Set<string>();
  readonly #rules = new RuleCounts();
  readonly #goneKeys = new Set<string>();
  #written = 0;
  #removed = 0;

  constructor(client: pg.Client, hash: XXHashAPI, schema: string, table: OpenTable, mapped: Mapped) {
    this.#client = client;
    this.#hash = hash;
    this.#schema = schema;
    this.#table = table;
    this.#mapped = mapped;
  }

  /** Locks the table's ledger entry and reads the current state. */
  async begin(): Promise<void> {
    const { hold, spec } = this.#table;
    const mapped = this.#mapped;
    this.#net = await lockDelta(this.#client, hold);
    this.#entries =
      mapped.keys.length === 0 ? new Map() : await entriesOf(this.#client, hold, spec.key, mapped.keys);
    const pending = await textRows(
      this.#client,
      'SELECT target_key FROM perennial.delta_pending WHERE run = $1 AND name = $2',
      [hold.run, hold.name],
    );
    this.#pending = new Set(pending.map(([key]) => json(keyOfJson(key ?? '[]'))));
    const keys = new Set([
      ...this.#pending,
      ...releasedBy(mapped, this.#entries, new Map()),
      ...mapped.wanted.map(({ key }) => json(key)),
    ]);
    const owners = this.#table.keysMeet ? await ownersOf(this.#client, hold, [...keys]) : new Map();
    for (const line of await this.#lines([...keys].map(keyOfJson))) this.#there.set(json(line.key), line);
    this.#decision = decide(mapped, {
      entries: this.#entries,
      there: new Set(this.#there.keys()),
      pending: this.#pending,
      foreign: await this.#foreignKeys(),
      owners,
    });
    this.#held = [...this.#decision.held];
    this.#leaving = new Set(this.#decision.remove);
  }

  /** Deletes obsolete rows that are unreferenced. Can be repeated after deletes in other tables. */
  async removeFree(): Promise<void> {
    const { writes, splits, shape } = this.#table;
    const [main] = writes;
    const free = await unreferenced(
      this.#client,
      {
        schema: this.#schema,
        table: main.table,
        key: main.upsertKey,
        shape,
        apart: splits.map((s) => s.write.table),
      },
      [...this.#leaving].map(keyOfJson),
    );
    if (free.length === 0) return;
    await this.#removeSplits(free);
    const gone = await deleteRows(
      this.#client,
      { schema: this.#schema, table: main.table, by: main.upsertKey, shape },
      free,
    );
    if (gone !== free.length) this.#account.unsure = true;
    for (const key of free) this.#gone(json(key));
  }

  /** Quarantines rows that the target rejects and queues their previous versions for deletion. */
  async write(): Promise<void> {
    await this.#moveKeys();
    const unchanged = await unchangedRows(this.#decision.write, {
      there: this.#there,
      splits: this.#table.splits,
      partsOf: ({ write, parent, shape }, keys) => this.#read(write, parent, shape, keys),
    });
    const rows = this.#decision.write.filter((wanted) => !unchanged.has(wanted));
    if (rows.length === 0) return;
    await this.#noteCascades(rows);
    await this.#removeSplits(rows.map(({ key }) => key));
    const tables = this.#stores(rows);
    const { refused, collided } = await writeRows(this.#client, tables, 0, rows.length);
    const without = new Set(refused.map(({ row }) => row));
    for (const [i, { notices }] of rows.entries()) if (!without.has(i)) this.#rules.noticed(notices);
    for (const one of refused) {
      const wanted = rows[one.row];
      if (wanted === undefined) continue;
      this.#held.push({ key: wanted.source, ...wanted.sent, reasons: [refusal(one).reason] });
      const key = json(wanted.key);
      if (this.#there.has(key)) this.#leaving.add(key);
    }
    for (const [index, { table, store }] of tables.entries()) {
      const lost = collided.filter((c) => c.table === table).map((c) => c.line);
      const kept = store.without(without, lost);
      this.#account.sumsOf(table).addAll(kept.sums);
      if (index === 0) this.#came(rows.filter((_, i) => !without.has(i)));
      else this.#account.split(table, kept.count);
    }
  }

  async settle(): Promise<TableResult> {
    const { hold, spec } = this.#table;
    const held = new Set(this.#held.map(({ key }) => key));
    const found = new Set([
      ...this.#mapped.wanted.map((w) => w.source),
      ...this.#mapped.held.map((h) => h.key),
    ]);
    const over = [...this.#entries.values()].flat().filter(({ key }) => !held.has(key));
    const mended = over.filter(({ key }) => found.has(key));
    await settleEntries(this.#client, hold, mended, 'the row can be written as it is now');
    const ended = over.filter(({ key }) => !found.has(key));
    await settleEntries(this.#client, hold, ended, 'the row is gone from the source');
    const { fresh, cases } = await quarantineChanges(
      this.#client,
      hold,
      spec.columns,
      this.#held,
      this.#entries,
    );
    for (const { reasons } of cases)
      for (const { rule, column = '' } of reasons) this.#rules.rejected(rule, column);
    await addRuleCounts(this.#client, { ...hold, no: 0 }, this.#rules.list());
    await subtractRejected(
      this.#client,
      hold,
      mended.flatMap(({ chunk, rules }) => rules.filter(waitsForOthers).map((rule) => ({ chunk, rule }))),
    );
    this.#account.quarantined += fresh - over.length;
    this.#account.written += this.#written - this.#removed;
    if (this.#table.keysMeet) await this.#noteOwners();
    await this.#notePending();
    await settleDelta(this.#client, hold, this.#account);
    const { size: pending } = this.#leaving;
    return { name: hold.name, written: this.#written, removed: this.#removed, heldBack: fresh, pending };
  }

  /** The rows that rules or the target have refused so far. */
  get held(): readonly HeldRow[] {
    return this.#held;
  }

  async #foreignKeys(): Promise<Set<string>> {
    const { writes, shape } = this.#table;
    const [{ table, upsertKey: by, shared }] = writes;
    if (shared === undefined) return new Set();
    const others = { schema: this.#schema, table, columns: by, by, shape, where: `NOT ${ownRows(shared)}` };
    const rows = await rowsWith(
      this.#client,
      others,
      this.#mapped.wanted.map(({ key }) => key),
    );
    return new Set(rows.map((row) => json(row.map(String))));
  }

  get #account(): Net {
    if (this.#net === undefined) throw new Error('the table is not locked');
    return this.#net;
  }

  #noteCascades(rows: readonly WantedRow[]): Promise<void> {
    const {
      writes: [main],
      shape,
      hold,
    } = this.#table;
    const tables = rows.flatMap((row) => {
      const before = this.#there.get(json(row.key));
      return before ? cascadedBy(main, shape, before, row) : [];
    });
    return recordCascaded(this.#client, hold.run, tables, false);
  }

  /** Afterwards a moved row is there under its new key, and is overwritten like any other. */
  async #moveKeys(): Promise<void> {
    const {
      writes: [main],
      shape,
      splits,
      hold,
    } = this.#table;
    if (
      this.#leaving.size === 0 ||
      splits.length > 0 ||
      main.shared ||
      !shape.references.some(({ cascades }) => cascades)
    )
      return;
    const leaving = [...this.#leaving].flatMap((key) => this.#there.get(key) ?? []);
    const coming = this.#decision.write.filter(({ key }) => !this.#there.has(json(key)));
    for (const move of keyMoves(main, shape, leaving, coming)) {
      if (!(await moveKey(this.#client, this.#schema, main, move))) continue;
      await recordCascaded(this.#client, hold.run, cascadedBy(main, shape, move.from, move.to), false);
      this.#gone(json(move.from.key));
      for (const line of await this.#lines([move.to.key])) {
        this.#there.set(json(line.key), line);
        this.#account.sumsOf(main.table).add(line);
        this.#written += 1;
      }
    }
  }

  #lines(keys: readonly Key[]): Promise<Line[]> {
    const { writes, shape } = this.#table;
    const [main] = writes;
    return this.#read(main, main.upsertKey, shape, keys);
  }

  #read(
    write: WriteSpec,
    by: readonly string[],
    shape: OpenTable['shape'],
    keys: readonly Key[],
  ): Promise<Line[]> {
    const { table, columns, upsertKey } = write;
    const { buckets } = this.#table.hold;
    return readLines(
      this.#client,
      this.#hash,
      {
        schema: this.#schema,
        table,
        columns,
        keyColumns: upsertKey.length,
        by,
        shape,
        buckets,
        where: ownRows(write.shared),
        verifiedAt: this.#account.verified?.since,
      },
      keys,
    );
  }

  async #removeSplits(parents: readonly Key[]): Promise<void> {
    for (const { write, parent, shape } of this.#table.splits) {
      const lines = await this.#read(write, parent, shape, parents);
      const gone = await deleteRows(
        this.#client,
        { schema: this.#schema, table: write.table, by: parent, shape, where: ownRows(write.shared) },
        parents,
      );
      if (gone !== lines.length) this.#account.unsure = true;
      for (const line of lines) this.#account.takeOut(write.table, line);
      this.#account.split(write.table, -lines.length);
    }
  }

  #gone(key: string): void {
    const [main] = this.#table.writes;
    const line = this.#there.get(key);
    if (line !== undefined) this.#account.takeOut(main.table, line);
    this.#there.delete(key);
    this.#leaving.delete(key);
    this.#goneKeys.add(key);
    this.#removed += 1;
  }

  /** For an overwritten row, subtracts the old checksum and leaves the count unchanged. */
  #came(rows: readonly WantedRow[]): void {
    const [{ table, columns, upsertKey }] = this.#table.writes;
    for (const { key } of rows) {
      const line = this.#there.get(json(key));
      if (line === undefined) this.#written += 1;
      // A row with only key columns is not physically updated.
      else if (columns.length === upsertKey.length) this.#account.sumsOf(table).subtract(line);
      else this.#account.takeOut(table, line);
    }
  }

  #stores(rows: readonly WantedRow[]): TableLines[] {
    const { writes, splits, hold } = this.#table;
    const [main] = writes;
    const store = (write: WriteSpec, lines: readonly { row: number; values: TargetRow }[]): LineStore => {
      const all = new LineStore({
        hash: this.#hash,
        keyColumns: write.upsertKey.length,
        buckets: hold.buckets,
      });
      for (const { row, values } of lines) all.add(row, values);
      return all;
    };
    return [
      {
        table: main.table,
        writer: overwriter(this.#client, this.#schema, main),
        store: store(
          main,
          rows.map(({ row }, i) => ({ row: i, values: row })),
        ),
      },
      ...splits.map(({ write }) => ({
        table: write.table,
        writer: tableWriter(this.#client, this.#schema, write),
        store: store(
          write,
          rows.flatMap((wanted, i) =>
            wanted.splits
              .filter(({ into }) => into === write.table)
              .map(({ row }) => ({ row: i, values: row })),
          ),
        ),
      })),
    ];
  }

  async #noteOwners(): Promise<void> {
    const held = new Set(this.#held.map(({ key }) => key));
    const lie = this.#decision.write.filter(({ source }) => !held.has(source));
    await saveOwners(this.#client, this.#table.hold, {
      lie: lie.map(({ key, source }) => [json(key), source]),
      gone: [...this.#goneKeys],
    });
  }

  /** Saves blocked deletes as pending, and clears those whose row was deleted or rewritten. */
  async #notePending(): Promise<void> {
    const { run, name } = this.#table.hold;
    const over = [...this.#pending].filter((key) => !this.#leaving.has(key));
    if (over.length > 0)
      await this.#client.query(
        'DELETE FROM perennial.delta_pending WHERE run = $1 AND name = $2 AND target_key = ANY ($3::jsonb[])',
        [run, name, over],
      );
    const fresh = [...this.#leaving].filter((key) => !this.#pending.has(key));
    if (fresh.length > 0)
      await this.#client.query(
        'INSERT INTO perennial.delta_pending (run, name, target_key) SELECT $1, $2, * FROM unnest($3::jsonb[])',
        [run, name, fresh],
      );
  }
}

import { type Message, msg } from '@perennial/messages/message';
import { type Evaluate, UnusablePlan } from '../expression/cell.ts';
import type { ApplyFixes } from '../rule/compile.ts';
import type { ColumnInfo, TableInfo } from '../schema-info/rules.ts';
import { hexOf } from '../value/binary.ts';
import type { RawBytes } from './rules.ts';

/** Enough to recognise a value by, whatever its length. */
const shownBytes = 64;

const undecodable = (column: string, bytes: Uint8Array): Message => {
  const hex = Buffer.from(bytes.subarray(0, shownBytes)).toString('hex');
  return msg('row.encoding', { column, hex: `${hex}${bytes.length > shownBytes ? '…' : ''}` });
};

const isBytes = (field: string | RawBytes): field is RawBytes => typeof field !== 'string';

/** The columns a table's expressions ask for, each read once, in the order in which they were first named. */
export class SourceColumns {
  readonly names: string[] = [];
  readonly #source: TableInfo;
  readonly #merged: ReadonlyMap<string, TableInfo>;
  readonly #fixes: ApplyFixes | undefined;
  #asked = new Set<number>();

  /** `fixes` change every text that is read. */
  constructor(source: TableInfo, merged: ReadonlyMap<string, TableInfo>, fixes: ApplyFixes | undefined) {
    this.#source = source;
    this.#merged = merged;
    this.#fixes = fixes;
  }

  infoOf(name: string): ColumnInfo | undefined {
    const own = this.#source.columns.find((column) => column.name === name);
    if (own) return own;
    for (const [table, { columns }] of this.#merged) {
      const merged = columns.find((column) => `${table}.${column.name}` === name);
      if (merged) return merged;
    }
    return undefined;
  }

  #indexOf(name: string): number {
    const there = this.names.indexOf(name);
    if (there !== -1) return there;
    if (!this.infoOf(name))
      throw new UnusablePlan(msg('plan.noColumn', { table: this.#source.name, column: name }));
    return this.names.push(name) - 1;
  }

  /** Runs `build` and records which columns it reads. */
  during<T>(build: () => T): { made: T; needs: readonly number[] } {
    const around = this.#asked;
    this.#asked = new Set();
    const made = build();
    const needs = [...this.#asked];
    this.#asked = new Set([...around, ...needs]);
    return { made, needs };
  }

  /** @throws UnusablePlan where neither the table nor one merged with it has such a column. */
  read(name: string): Evaluate {
    const index = this.#indexOf(name);
    this.#asked.add(index);
    const fixes = this.#fixes;
    return (row, cell) => {
      const field = row[index];
      if (field === null || field === undefined) return null;
      if (isBytes(field))
        return field.undecodable
          ? cell.refuse('encoding', undecodable(name, field.bytes))
          : hexOf(field.bytes);
      return fixes === undefined ? field : fixes(field, cell);
    };
  }
}

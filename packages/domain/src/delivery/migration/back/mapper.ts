/** One table's reverse mapping, derived from its forward mapping. */

import { msg } from '@perennial/messages/message';
import { isComputed } from '../check/find.ts';
import { UnusablePlan } from '../expression/cell.ts';
import { clockOf } from '../expression/date.ts';
import { lookupId } from '../expression/lookup.ts';
import { type MapperSpec, mapperOf, type TableMapper } from '../row/mapper.ts';
import type { Rejection, SourceRow } from '../row/rules.ts';
import type { TableInfo } from '../schema-info/rules.ts';
import { tableNamed } from '../schema-info/table-named.ts';
import { CellReader, type Cells, textOf } from './cells.ts';
import { reverseColumns } from './columns.ts';
import { type Difference, type Differences, differencesOf, faultsIn, rowComparer } from './compare.ts';
import { type ReverseKey, reverseKeyOf } from './key.ts';
import { normalForms } from './normal-form.ts';
import { cellsOf, ownColumns } from './own-columns.ts';
import type { NewRow, PutBack, ReverseOutcome } from './rules.ts';
import { splitBack } from './split-text.ts';
import { withoutValidation } from './without-validation.ts';

export type ReverseSpec = MapperSpec & {
  /** New-system columns (`table.column`) whose changes need not be replicated back. */
  irreversible?: readonly string[];
  /** MySQL normalizes `json`, and drops the trailing spaces of `char(n)`. */
  isMysql?: boolean;
};

export type ReverseMapper = {
  /** The forward mapping without its validation rules. */
  forward: TableMapper;
  put: PutBack;
  key: ReverseKey;
};

const tableOf = (targets: readonly TableInfo[], name: string): TableInfo => {
  const found = tableNamed(targets, name);
  if (found === undefined) throw new UnusablePlan(msg('plan.targetLacksTable', { name }));
  return found;
};

const refusalOf = ({ column, now, again }: Difference): Rejection => ({
  rule: 'back.differs',
  column,
  ...(now === null ? {} : { value: now.slice(0, 200) }),
  ...msg('row.notRoundTrip', {
    value: again === null ? 'NULL' : JSON.stringify(again.slice(0, 80)),
  }),
});

/** Placeholders that old systems use for a missing value in a NOT NULL column. */
const fillers = ['', '0000-00-00', '0000-00-00 00:00:00'];

/** @throws UnusablePlan as `mapperOf` does. */
export const reverseMapperOf = ({ irreversible, ...spec }: ReverseSpec): ReverseMapper => {
  const { source, targets, lookups, timeZone } = spec;
  const table = withoutValidation(spec.table);
  const forward = mapperOf({ ...spec, table });
  const written = forward.targetColumns;
  const lost = new Set(irreversible);
  const reader = new CellReader((name, by, value) => lookups?.get(lookupId(name, by, value)) ?? new Map());
  const context = { source, reader, clock: clockOf(timeZone) };
  const target = tableOf(targets, table.to);
  const ways = reverseColumns(table.columns, target, context);
  const key = reverseKeyOf(table, source, target, forward.writes[0].upsertKey, ways);
  if (key === undefined)
    throw new UnusablePlan(msg('reverse.noSourceKey', { to: table.to, from: table.from }));
  const columns = ways
    .flatMap(({ to, put }) => (put === undefined ? [] : [{ to, at: written.indexOf(to), put }]))
    .toSorted((a, b) => a.put.rank - b.put.rank);
  const own = ownColumns(table, written);
  // The old system computes these itself. For a new row, the copies in the new system stand in for its results.
  const computed = table.columns.flatMap(({ to, value }) =>
    'from' in value && source.columns.some((column) => column.name === value.from && isComputed(column))
      ? [{ name: value.from, at: written.indexOf(to) }]
      : [],
  );
  const isRecomputed = ({ column }: Difference): boolean => computed.some(({ at }) => written[at] === column);
  const compareMain = rowComparer(table.to, written, lost, normalForms(spec, spec.isMysql));
  const splits = (table.splits ?? []).map((split, i) => {
    const into = {
      target: tableOf(targets, split.into),
      written: forward.writes[i + 1]?.columns ?? [],
      lost,
    };
    return splitBack(split, into, context);
  });

  const outcomeOf = (cells: Cells) =>
    forward.map(forward.sourceColumns.map((name) => cells.get(name) ?? null));
  const compare = (cells: Cells, now: NewRow): Differences | undefined =>
    differencesOf(outcomeOf(cells), now, compareMain, splits);

  /** Updates the differing columns, whole columns first, since derived ones depend on them. */
  const change = (cells: Cells, now: NewRow, before: Differences | undefined): void => {
    for (const { to, at, put } of columns) {
      const found = put.rank === 0 ? before : compare(cells, now);
      if (found === undefined || found.main.some(({ column }) => column === to))
        put.put(now.row[at] ?? null, cells);
    }
    for (const { into, put } of splits)
      if (before === undefined || before.splits.get(into)?.length !== 0)
        put(now.splits.get(into) ?? [], cells);
    const there = cellsOf(written, now.row);
    for (const { to, reads, make } of own)
      if (before === undefined || before.main.some(({ column }) => reads.has(column)))
        cells.set(to, make(there));
  };

  const fill = (cells: Cells, now: NewRow): void => {
    for (const { name, nullable, generated } of source.columns) {
      if (nullable || generated || cells.get(name) !== null) continue;
      const text = fillers.find((filler) => {
        const found = compare(new Map([...cells, [name, filler]]), now);
        return found !== undefined && faultsIn(found).every(isRecomputed);
      });
      if (text !== undefined) cells.set(name, text);
    }
  };

  const end = (old: Cells, cells: Cells, now: NewRow): ReverseOutcome => {
    const outcome = outcomeOf(cells);
    const found = differencesOf(outcome, now, compareMain, splits);
    if (found === undefined)
      return { kind: 'refused', rejections: outcome.kind === 'rejected' ? [...outcome.rejections] : [] };
    const changed = [...cells].filter(
      ([name, field]) => !old.has(name) || textOf(old.get(name)) !== textOf(field),
    );
    const values = new Map(changed.map(([name, field]) => [name, textOf(field)]));
    // The old system recomputes these during the write. They are compared when the row is read back.
    const isPending = (one: Difference): boolean => values.size > 0 && isRecomputed(one);
    const main = found.main.filter((one) => one.lost || !isPending(one));
    const faults = faultsIn({ ...found, main });
    if (faults.length > 0) return { kind: 'refused', rejections: faults.map(refusalOf) };
    const left = main.map(({ column }) => `${table.to}.${column}`);
    return values.size === 0 ? { kind: 'same', left } : { kind: 'write', values, left };
  };

  return {
    forward,
    key,
    put: (before: SourceRow | undefined, now) => {
      const old: Cells = new Map(before && forward.sourceColumns.map((name, i) => [name, before[i] ?? null]));
      if (before === undefined) for (const { name, at } of computed) old.set(name, now.row[at] ?? null);
      const found = before === undefined ? undefined : compare(old, now);
      const cells: Cells = new Map(old);
      if (found === undefined || found.main.length > 0 || faultsIn(found).length > 0) {
        change(cells, now, found);
        fill(cells, now);
      }
      return end(old, cells, now);
    },
  };
};

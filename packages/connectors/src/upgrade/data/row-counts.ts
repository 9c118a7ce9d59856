/** Counts added, changed and deleted rows from two listings, at the site. */
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { RowCounts, RowsRequest } from '@perennial/domain/delivery/upgrade/data/schema';
import type { RunScript } from '../ports.ts';
import { fileOf, folderOf } from './row-listing.ts';
import { firstCell } from './sums.ts';

/** Merges two sorted listings. Equal rows of a table without a key have the same id, and are paired one by one. */
const merge = `
function advance(file, fields,   line) { return (getline line <file) > 0 && split(line, fields, ",") }
function compare(   i, differs) {
  if (new[2] > old[2]) { added += new[2] - old[2]; return }
  if (new[2] < old[2]) { deleted += old[2] - new[2]; return }
  if (old[3] "" != new[3] "") { added++; deleted++; return }
  for (i = 1; i < count; i += 2) if (old[at[i]] "" != new[at[i + 1]] "") differs = column[i] = 1
  changed += differs
}
BEGIN {
  count = split(pairs, at, ",")
  hasOld = advance(earlier, old); hasNew = advance(later, new)
  while (hasOld || hasNew) {
    if (!hasNew || (hasOld && old[1] "" < new[1] "")) { deleted += old[2]; hasOld = advance(earlier, old) }
    else if (!hasOld || old[1] "" != new[1] "") { added += new[2]; hasNew = advance(later, new) }
    else { compare(); hasOld = advance(earlier, old); hasNew = advance(later, new) }
  }
  printf "rows %.0f %.0f %.0f :", added, changed, deleted
  for (i = 1; i < count; i += 2) printf "%s", (i in column) ? "+" : "-"
  print ""
}`;

/** A comma sorts before every character of an id, so whole lines sort as their ids do. */
const prelude = `export LC_ALL=C
count() {
  for file in "$1" "$2"; do
    sort -S 32M -T .perennial -o "$file.sorted" "$file"
    mv "$file.sorted" "$file"
  done
  awk -v earlier="$1" -v later="$2" -v pairs="$3" ${quote(merge)}
}`;

/** Only the end of a script's output is returned. */
const maxOutput = 3_500;

const batchesOf = (tables: RowsRequest['tables']): RowsRequest['tables'][] => {
  const batches: RowsRequest['tables'][] = [];
  let room = 0;
  for (const table of tables) {
    const length = 50 + table.columns.length;
    if (length > room) {
      batches.push([]);
      room = maxOutput;
    }
    batches.at(-1)?.push(table);
    room -= length;
  }
  return batches;
};

/** Rejects if a listing is gone. */
export const countRows = async (
  run: RunScript,
  { database, earlier, later, tables, timeoutMs }: RowsRequest,
): Promise<RowCounts[]> => {
  const counts: RowCounts[] = [];
  for (const batch of batchesOf(tables)) {
    const commands = batch.map(({ name, columns }) => {
      const files = [earlier, later].map((listing) => `${folderOf(listing)}/${fileOf(database, name)}`);
      return `count ${files.join(' ')} '${columns.flat().map((at) => firstCell + at + 1)}'`;
    });
    const output = await run([prelude, ...commands].join('\n'), timeoutMs);
    const lines = [...output.matchAll(/^rows (\d+) (\d+) (\d+) :([+-]*)$/gm)];
    if (lines.length !== batch.length)
      throw new Error(`The comparison printed no counts: ${output.slice(-200)}`);
    for (const [, added, changed, deleted, flags = ''] of lines) {
      const columns = [...flags].flatMap((flag, i) => (flag === '+' ? i : []));
      counts.push({ added: Number(added), changed: Number(changed), deleted: Number(deleted), columns });
    }
  }
  return counts;
};

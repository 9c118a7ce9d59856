/** Opens a file whose data may be spread over several sheets. The caller decides from each header whether to read it. */
import { columnFinder } from './columns.ts';
import { csvRows } from './csv.ts';
import { decodeText } from './decode.ts';
import type { Grid, GridRow, Note } from './grid.ts';
import { headerIndex, scoreBy, spareRows, type TableOptions, textsOf } from './read-table.ts';
import { isCompoundFile, isZip } from './workbook/open.ts';
import { visibleGrid, visibleGrids } from './workbook/visible-grid.ts';

/** `title` is the text above the header. Pass `grid` to `tableOf`. */
export type OpenedSheet<C> = { grid: Grid; title: string; headings: string[]; columns: C[] };

type ColumnOf = (heading: string) => string | undefined;

/** A group's heading stands above its first column only: 负责人 above 姓名 and 电话. */
const joinRows = (upper: GridRow, lower: GridRow, columnOf: ColumnOf): GridRow => {
  const [above, below] = [textsOf(upper), textsOf(lower)];
  let group = '';
  const cells = Array.from({ length: Math.max(above.length, below.length) }, (_, i) => {
    group = above[i] || group;
    const own = below[i];
    if (!own || own === above[i]) return above[i] ?? '';
    const [, name = '', unit = ''] = /^(.*?)([(（].*)?$/s.exec(group) ?? [];
    return [name + own + unit, own + unit].find((heading) => columnOf(heading)) ?? own;
  });
  return { line: lower.line, cells };
};

/** Makes one row of a header that takes two, if more headings are known that way. */
const withJoinedHeader = (grid: Grid, columnOf: ColumnOf): Grid => {
  const score = scoreBy(columnOf);
  const at = headerIndex(grid, score);
  for (const first of [at - 1, at]) {
    const [upper, lower] = [grid.rows[first], grid.rows[first + 1]];
    if (!upper || !lower || score(upper) === 0) continue;
    const joined = joinRows(upper, lower, columnOf);
    if (score(joined) >= Math.max(score(upper) + 1, score(lower)))
      return { ...grid, rows: grid.rows.toSpliced(first, 2, joined) };
  }
  return grid;
};

/** All visible sheets, or the one that `sheet` names. A CSV file is one sheet. @throws TableError */
export const openSheets = async <C extends string>(
  bytes: Uint8Array,
  options: TableOptions<C>,
): Promise<{ sheets: OpenedSheet<C>[]; notes: Note[] }> => {
  const columnOf = columnFinder(options.headings);
  const score = scoreBy(columnOf);
  const limit = options.maxRows + spareRows;
  const open = (given: Grid): OpenedSheet<C> => {
    const grid = withJoinedHeader(given, columnOf);
    const texts = grid.rows.slice(0, headerIndex(grid, score) + 1).map(textsOf);
    const headings = texts.pop() ?? [];
    return {
      grid,
      title: texts.flat().join(' '),
      headings,
      columns: headings.flatMap((one) => columnOf(one) ?? []),
    };
  };
  if (!isZip(bytes) && !isCompoundFile(bytes)) {
    const rows = await csvRows(decodeText(bytes, options.encoding), score, limit);
    return { sheets: [open({ rows, notes: [] })], notes: [] };
  }
  if (options.sheet !== undefined)
    return { sheets: [open(await visibleGrid(bytes, options.sheet, score, limit))], notes: [] };
  const { grids, notes } = await visibleGrids(bytes, limit);
  return { sheets: grids.map(open), notes };
};

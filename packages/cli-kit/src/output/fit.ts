/** Measures, wraps and cuts text by its width in a terminal. */

export const pageColumns = 100;
const gap = 2;
const narrowest = 6;

const wide =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe4f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1faff}]/u;
const apart = new RegExp(`(${wide.source})`, 'u');

/** A Chinese character takes two columns. */
export const widthOf = (text: string): number =>
  [...text].reduce((sum, char) => sum + (wide.test(char) ? 2 : 1), 0);

/** Breaks a word that is wider than a line, after a slash if possible. */
const cutHard = (text: string, width: number): string[] => {
  const lines: string[] = [];
  let line = '';
  for (const char of text) {
    if (line !== '' && widthOf(line + char) > width) {
      const end = line.lastIndexOf('/') + 1 || line.length;
      lines.push(line.slice(0, end));
      line = line.slice(end);
    }
    line += char;
  }
  return [...lines, line];
};

/** Words, and single Chinese characters. */
const unitsOf = (text: string): string[] =>
  text.split(' ').flatMap((word, i) => {
    const units = word.split(apart).filter((unit) => unit !== '');
    const [first = '', ...rest] = units;
    return i === 0 ? units : [` ${first}`, ...rest];
  });

/** Breaks lines at spaces and between Chinese characters. Only the spaces at a break are dropped. */
export const wrap = (text: string, width: number): string[] => {
  const lines: string[] = [];
  let line = '';
  for (const unit of unitsOf(text)) {
    if (widthOf(line + unit) <= width) {
      line += unit;
      continue;
    }
    if (line !== '') lines.push(line);
    const parts = cutHard(unit.trimStart(), width);
    line = parts.pop() ?? '';
    lines.push(...parts);
  }
  return [...lines, line];
};

const widest = (texts: string[]): number => texts.reduce((max, text) => Math.max(max, widthOf(text)), 0);

/** The widest column shrinks first, down to the width of its heading. */
const widthsOf = (headings: string[], rows: string[][], keep: ReadonlySet<number>): number[] => {
  const widths = headings.map((heading, i) => widest([heading, ...rows.map((row) => row[i] ?? '')]));
  const least = headings.map((heading, i) =>
    keep.has(i) ? (widths[i] ?? 0) : Math.max(widthOf(heading), narrowest),
  );
  const spare = (i: number) => (widths[i] ?? 0) - (least[i] ?? 0);
  let over = widths.reduce((sum, width) => sum + width, 0) + gap * (widths.length - 1) - pageColumns;
  for (; over > 0; over -= 1) {
    const able = widths.map((width, i) => ({ width, i })).filter(({ i }) => spare(i) > 0);
    const first = able.sort((a, b) => b.width - a.width)[0];
    if (!first) break;
    widths[first.i] = first.width - 1;
  }
  return widths;
};

/** Wraps the cells of a table to fit the page. `unwrapped` columns may make it wider. */
export const fit = (headings: string[], rows: string[][], unwrapped: readonly number[] = [0]): string[][] => {
  const widths = widthsOf(headings, rows, new Set(unwrapped));
  return rows.flatMap((row) => {
    const cells = row.map((cell, i) => wrap(cell, widths[i] ?? pageColumns));
    const height = Math.max(...cells.map((lines) => lines.length));
    return Array.from({ length: height }, (_, line) => cells.map((lines) => lines[line] ?? ''));
  });
};

export const padded = (text: string, width: number): string =>
  text + ' '.repeat(Math.max(0, width - widthOf(text)));

/** Cuts a line that is too wide and ends it with `…`. */
export const truncate = (text: string, columns: number): string => {
  if (widthOf(text) <= columns) return text;
  let line = '';
  for (const char of text) {
    if (widthOf(line + char) >= columns) break;
    line += char;
  }
  return `${line}…`;
};

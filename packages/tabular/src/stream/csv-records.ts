/**
 * Splits CSV text that arrives in pieces. Unlike csv-parse, it goes on after unbalanced quotes: the record fails, and
 * reading resumes on its second line.
 */

/** `cells` is absent if the record's quotes do not pair. `line` counts from 1. */
export type CsvRecord = { line: number; cells?: string[] };

/** A quote that is still open after this many characters counts as never closed. */
const maxRecordLength = 8_000_000;

type Scanned = { cells: string[]; end: number } | 'broken' | 'incomplete';

const lineEnd = /\r\n|\r|\n/g;

export const csvSplitter = (
  separators: readonly string[],
): ((piece: string, isLast: boolean) => CsvRecord[]) => {
  const ends = `${separators.map((one) => `\\u{${one.codePointAt(0)?.toString(16)}}`).join('')}\\r\\n`;
  const unquoted = new RegExp(`[^${ends}]*`, 'uy');
  const anyEnd = new RegExp(`[${ends}]`, 'u');
  const opening = / *"/y;
  const endAt = (pattern: RegExp, text: string, at: number): number => {
    pattern.lastIndex = at;
    return pattern.test(text) ? pattern.lastIndex : -1;
  };

  const scan = (text: string, from: number, isLast: boolean): Scanned => {
    const cells: string[] = [];
    for (let at = from; ;) {
      const inside = endAt(opening, text, at);
      let close = inside < 0 ? -1 : text.indexOf('"', inside);
      while (close >= 0 && text[close + 1] === '"') close = text.indexOf('"', close + 2);
      if (inside >= 0 && close < 0)
        return isLast || text.length - from > maxRecordLength ? 'broken' : 'incomplete';
      const end = endAt(unquoted, text, inside < 0 ? at : close + 1);
      // A carriage return at the end may be half of a line end.
      if (!isLast && end >= text.length - 1) return 'incomplete';
      if (inside >= 0 && text.slice(close + 1, end).trim() === '')
        cells.push(text.slice(inside, close).replaceAll('""', '"'));
      // `"Urgent" printer jam` is text that starts with a quote.
      else if (inside < 0 || !anyEnd.test(text.slice(inside, close))) cells.push(text.slice(at, end));
      else return 'broken';
      if (!separators.includes(text.charAt(end)))
        return { cells, end: end + (text.startsWith('\r\n', end) ? 2 : 1) };
      at = end + 1;
    }
  };

  let rest = '';
  let line = 1;
  return (piece, isLast) => {
    const text = rest + piece;
    const records: CsvRecord[] = [];
    let at = 0;
    while (at < text.length) {
      const scanned = scan(text, at, isLast);
      if (scanned === 'incomplete') break;
      const end = scanned === 'broken' ? endAt(lineEnd, text, at) : scanned.end;
      if (scanned === 'broken') records.push({ line });
      else if (scanned.cells.some((cell) => cell.trim() !== '')) records.push({ line, cells: scanned.cells });
      line += text.slice(at, end).match(lineEnd)?.length ?? 0;
      at = end < 0 ? text.length : end;
    }
    rest = text.slice(at);
    return records;
  };
};

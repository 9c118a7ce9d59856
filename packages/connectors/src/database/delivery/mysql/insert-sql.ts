/** Turns COPY text into an INSERT byte by byte. A string for each field would cost more than the server's own work. */
import { ident } from '../../mysql/identifier.ts';
import type { CatalogColumn } from '../../mysql/kinds.ts';
import type { Batch } from '../port.ts';
import { mirrorType } from './mirror-column.ts';
import type { Layout } from './rows.ts';

const [tab, newline, quote, comma, backslash] = [9, 10, 0x27, 0x2c, 0x5c];
const nullLetter = 0x4e;
/** MySQL shares COPY's escapes, except \f and \v. */
const unescaped: Readonly<Record<number, number>> = { 102: 12, 118: 11 };

/** The SQL before and after a field. Every value is quoted, so none can end its literal. */
const wrapperOf = (column: CatalogColumn, offsetMinutes: number): [string, string] => {
  const { kind } = mirrorType(column);
  if (kind === 'bytes') return ["UNHEX('", "')"];
  if (column.dataType === 'bit' || column.dataType === 'year') return ["CAST('", "' AS UNSIGNED)"];
  return ["'", kind === 'timestamptz' && offsetMinutes !== 0 ? `' + INTERVAL ${offsetMinutes} MINUTE` : "'"];
};

const put = (out: Buffer, at: number, ascii: string): number => {
  for (let i = 0; i < ascii.length; i++) out[at + i] = ascii.charCodeAt(i);
  return at + ascii.length;
};

/** Holds a usual batch. */
const scratch = Buffer.allocUnsafeSlow(4_194_304);

/** `offsetMinutes`: of the session's time zone. */
export const insertSql = ({ table, columns, sent }: Layout, rows: Batch, offsetMinutes = 0): string => {
  const given = columns.slice(0, sent);
  const fields = given.map((column) => {
    const [before, after] = wrapperOf(column, offsetMinutes);
    return { before, after, isGenerated: column.generation !== '' };
  });
  const head = `INSERT INTO ${ident(table)} (${given.map(({ name }) => ident(name)).join()}) VALUES `;
  const text = Buffer.from(rows.join('\n'));
  const perRow = fields.reduce(
    (sum, { before, after }) => sum + before.length + after.length + 'DEFAULT'.length,
    3,
  );
  const room = Buffer.byteLength(head) + 2 * text.length + rows.length * perRow;
  const out = room <= scratch.length ? scratch : Buffer.allocUnsafe(room);
  let to = out.write(head);
  let from = 0;
  for (let row = 0; row < rows.length; row++) {
    to = put(out, to, '(');
    for (const { before, after, isGenerated } of fields) {
      const start = to;
      const isNull = text[from] === backslash && text[from + 1] === nullLetter;
      to = put(out, to, before);
      while (from < text.length) {
        let byte = text[from++] ?? 0;
        if (byte === tab || byte === newline) break;
        if (byte === quote || byte === backslash) out[to++] = backslash;
        if (byte === backslash) {
          byte = text[from++] ?? backslash;
          byte = unescaped[byte] ?? byte;
        }
        out[to++] = byte;
      }
      to = isGenerated || isNull ? put(out, start, isGenerated ? 'DEFAULT' : 'NULL') : put(out, to, after);
      out[to++] = comma;
    }
    to = put(out, to - 1, '),');
  }
  return out.toString('utf8', 0, to - 1);
};

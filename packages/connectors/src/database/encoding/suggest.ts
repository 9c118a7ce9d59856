/** The encodings that a draft names, from a scan of the source's rows. */
import {
  acceptsAnyBytes,
  encodingOf,
  isPostgresLatin1,
} from '@perennial/domain/delivery/migration/plan/encoding-of';
import type {
  ColumnEncoding,
  DatabaseSource,
  Encoding,
  TextSettings,
} from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { ResolveSecret } from '../resolve-connection.ts';
import { familyOf } from './codec.ts';
import { type ColumnScan, encodingsNeeded, scanEncodings } from './scan.ts';

/** `migrate init` is interactive. The run scans whatever this leaves unread. */
const withinMs = 8_000;

/** The main encoding of most columns. Columns with only ambiguous values count if there are no others. */
const mostCommon = (columns: readonly ColumnScan[]): Encoding | undefined => {
  const clear = columns.filter(({ groups }) => groups.some(({ detected }) => detected.length === 1));
  const main = (clear.length > 0 ? clear : columns).flatMap((column) => encodingsNeeded(column).slice(0, 1));
  const [largest = []] = [...Map.groupBy(main, familyOf).values()].sort((a, b) => b.length - a.length);
  return largest.includes('gb18030') ? 'gb18030' : largest[0];
};

export const suggestEncodings = async (
  source: DatabaseSource,
  resolve: ResolveSecret,
  schema: SchemaInfo,
): Promise<TextSettings> => {
  const specs = schema.tables
    .filter(({ view }) => !view)
    .sort((a, b) => (a.bytes ?? 0) - (b.bytes ?? 0))
    .map((table) => ({
      table: table.name,
      key: [],
      columns: table.columns.filter((column) => acceptsAnyBytes(schema, column)).map(({ name }) => name),
    }))
    .filter(({ columns }) => columns.length > 0);
  if (specs.length === 0 && schema.encoding !== 'SQL_ASCII') return {};
  const { columns } = await scanEncodings(source, resolve, specs, { withinMs });
  const common = source.encoding ?? mostCommon(columns) ?? encodingOf(source);
  const encoding = isPostgresLatin1(schema) ? 'latin1' : common;
  const exceptions = columns.flatMap((scan): [string, ColumnEncoding][] => {
    const needed = encodingsNeeded(scan, familyOf(common));
    return needed.every((one) => familyOf(one) === familyOf(encoding))
      ? []
      : [[`${scan.table}.${scan.column}`, needed]];
  });
  return {
    encoding,
    strictEncoding: true,
    ...(exceptions.length > 0 && { columnEncodings: Object.fromEntries(exceptions) }),
  };
};

import { type Catalogue, type Query, replica, tablesIn } from './catalogue.ts';

export const quoted = (name: string | null | undefined): string => `\`${name?.replaceAll('`', '``')}\``;

const columns = `
  SELECT table_name, column_name, character_set_name, column_key = 'PRI' FROM information_schema.columns
  WHERE table_schema = DATABASE() ORDER BY 1, 2`;

const baseTables = `
  SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_type NOT IN ('VIEW', 'SEQUENCE')`;

/** The catalogue hides what the user may not read. Only a user who may read the whole database learns that a table is missing. */
const seesEverything = (query: Query): Promise<boolean> =>
  query('SELECT 1 FROM perennial_no_such_table').then(
    () => true,
    (error: unknown) => error instanceof Error && 'code' in error && error.code === 'ER_NO_SUCH_TABLE',
  );

export const mysqlCatalogue = async (query: Query): Promise<Catalogue> => {
  await query("SET time_zone = '+00:00'");
  const names = new Set((await query(baseTables)).flat());
  const rows = (await query(columns))
    .filter(([table = null]) => names.has(table))
    .map(([table = null, column = null, charset, isKey = null]) => {
      // Hashed first, because CONCAT returns NULL beyond max_allowed_packet.
      const value = `MD5(${charset ? `CONVERT(${quoted(column)} USING utf8mb4)` : quoted(column)})`;
      return [table, quoted(table), column, value, isKey];
    });
  return {
    tables: tablesIn(rows),
    unreadable: (await seesEverything(query))
      ? (await query("SELECT 1 FROM DUAL WHERE CONCAT(@@read_only) NOT IN ('0', 'OFF')")).map(() => replica)
      : [{ name: '*', reason: 'The user lacks SELECT on the whole database.' }],
    sum: async ({ source, columns: all }, key) => {
      const seed = ["''", ...key.map(({ value }) => `COALESCE(${value}, '-')`)].join(', ');
      const sums = all.map(({ name, value }) => {
        const isFirstKey = name === key[0]?.name;
        // The first key column covers the whole key, so the others need not repeat it.
        const isOtherKey = !isFirstKey && key.some((one) => one.name === name);
        const hash = isFirstKey
          ? `MD5(CONCAT(${seed}))`
          : isOtherKey
            ? value
            : `MD5(CONCAT(${seed}, ${value}))`;
        return `SUM(CAST(CONV(LEFT(${hash}, 15), 16, 10) AS UNSIGNED))`;
      });
      const [row = []] = await query(`SELECT ${['COUNT(*)', 'NULL', ...sums].join(', ')} FROM ${source}`);
      return row;
    },
  };
};

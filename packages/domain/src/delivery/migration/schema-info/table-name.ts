/**
 * How plans name PostgreSQL tables: `item` in the default schema, `sales.invoice` in any other. A table whose own name
 * contains a dot always has its schema in front, and a schema name that contains a dot or a quote is quoted.
 */

export type Place = { schema: string; table: string };

export const tableName = (defaultSchema: string, { schema, table }: Place): string => {
  if (schema === defaultSchema && !table.includes('.')) return table;
  return `${/[."]/.test(schema) ? `"${schema.replaceAll('"', '""')}"` : schema}.${table}`;
};

export const splitTableName = (defaultSchema: string, name: string): Place => {
  const [, quoted, plain, table] = /^(?:"((?:[^"]|"")+)"|([^.]+))\.(.+)$/s.exec(name) ?? [];
  const schema = quoted?.replaceAll('""', '"') ?? plain;
  return schema === undefined || table === undefined
    ? { schema: defaultSchema, table: name }
    : { schema, table };
};

/** PostgreSQL truncates longer names. */
export const maxNameBytes = 63;

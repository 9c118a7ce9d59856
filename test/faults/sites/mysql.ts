/** Reads a MySQL database in the binary protocol, with none of the product's code. */
import mysql from 'mysql2/promise';

export const connectMysql = async (uri) => {
  const options = { multipleStatements: true, rowsAsArray: true, dateStrings: true, jsonStrings: true };
  const connection = await mysql.createConnection({
    allowPublicKeyRetrieval: true,
    uri,
    ...options,
    supportBigNumbers: true,
  });
  // The next query reports a session that was ended.
  connection.on('error', () => undefined);
  await connection.query('SET autocommit = 1, sql_select_limit = ~0');
  return {
    query: async (sql) => (await connection.query(sql))[0],
    execute: async (sql) => (await connection.execute(sql))[0],
    close: () => connection.destroy(),
  };
};

/** What the manual asks for backups alone. Unlike `ownerGrants`, it does not exempt the account from `init_connect`. */
export const backupGrants = (account, databases) => `CREATE USER ${account} IDENTIFIED BY 'pw';
  ${[...databases, `${databases[0]}_perennial`].map((name) => `GRANT ALL ON ${name}.* TO ${account}`).join(';')}`;

/** What the manual asks for backups and the writer hold. */
export const ownerGrants = (account, databases) => `CREATE USER ${account} IDENTIFIED BY 'pw';
  ${[...databases, `${databases[0]}_perennial`].map((name) => `GRANT ALL ON ${name}.* TO ${account} WITH GRANT OPTION;`).join(' ')}
  GRANT SELECT ON mysql.* TO ${account};
  GRANT SHOW DATABASES, PROCESS /*M! , CONNECTION ADMIN */ /*!80000 , CONNECTION_ADMIN */ ON *.* TO ${account}`;

/** Every value, definition and grant. Of the `busy` tables, only the definition. */
export const mysqlState = async ({ query, execute }, database, busy) => {
  const state = {};
  await query("SET NAMES utf8mb4, sql_mode = '', time_zone = '+00:00'");
  const own = (view, column) => `FROM information_schema.${view} WHERE ${column} = '${database}'`;
  for (const [table, type] of await query(`SELECT table_name, table_type ${own('tables', 'table_schema')}`)) {
    const [[, created]] = await query(`SHOW CREATE TABLE ${database}.${table}`);
    // MySQL 8 spells out a column's character set once it has been restored.
    const definition = created.replaceAll(/ CHARACTER SET \w+(?= COLLATE)/g, '');
    state[table] = {
      definition: busy.includes(table) ? definition.replace(/ AUTO_INCREMENT=\d+/, '') : definition,
    };
    if (busy.includes(table)) continue;
    const columns = await query(
      `SELECT column_name, data_type ${own('columns', 'table_schema')} AND table_name = '${table}' ORDER BY 1`,
    );
    const values = columns.map(([name, kind]) =>
      /float|double|json/.test(kind) ? `\`${name}\`` : `HEX(CAST(\`${name}\` AS BINARY))`,
    );
    state[table].rows = await execute(
      `SELECT ${values} FROM ${database}.${table} ${type === 'SEQUENCE' ? '' : 'ORDER BY id'}`,
    );
  }
  for (const [fields, view, column] of [
    ['trigger_name, action_statement, definer', 'triggers', 'trigger_schema'],
    ['routine_name, routine_type, routine_definition, definer', 'routines', 'routine_schema'],
    ['event_name, status, event_definition, definer', 'events', 'event_schema'],
    ['grantee, privilege_type', 'schema_privileges', 'table_schema'],
    ['grantee, privilege_type, table_name', 'table_privileges', 'table_schema'],
  ])
    state[view] = await query(`SELECT ${fields} ${own(view, column)} ORDER BY ${fields}`);
  return state;
};

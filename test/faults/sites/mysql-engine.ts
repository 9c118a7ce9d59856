/** MySQL and MariaDB for the test of generated sites. */

import { backupGrants, connectMysql, mysqlState, ownerGrants } from './mysql.ts';
import { run } from './platform.ts';

const topics = async (session, condition) =>
  (
    await session.query(
      `SELECT upper(t.name) FROM mysql.help_topic t JOIN mysql.help_category c USING (help_category_id) WHERE ${condition} ORDER BY 1`,
    )
  ).flat();

const forms = ['', '(6)', '(10,2)', "('a','b')", ' UNSIGNED', '(20) CHARACTER SET gbk'];

export const mysqlEngine = {
  name: 'mysql',
  connect: connectMysql,
  key: 'int AUTO_INCREMENT PRIMARY KEY',
  password: 'IDENTIFIED BY',
  tableOptions: ['', '', 'ENGINE = MyISAM'],
  literals: ["x'00ff0d0a'", "b'101'", 'POINT(0.1, 2)', "STRING_TO_VECTOR('[0.1, 123456.75]')"],
  client:
    'MYSQL_PWD=$PERENNIAL_DB_PASSWORD mariadb --init-command="SET autocommit = 1" -h "$PERENNIAL_DB_HOST" -P "$PERENNIAL_DB_PORT" -u "$PERENNIAL_DB_USER" "$PERENNIAL_DB_NAME" -e "$1"',
  columnTypes: async (session) => {
    const listed = (await topics(session, "c.name = 'Data Types'")).map((name) =>
      name.replace(/ DATA TYPE$/, ''),
    );
    // The help files these under functions.
    const names = new Set([...listed, 'JSON', 'GEOMETRY', 'POINT', 'VECTOR']);
    names.delete('SERIAL');
    return [...names].flatMap((name) => forms.map((form) => `${name}${form}`));
  },
  objectTypes: async (session) => {
    const listed = (await topics(session, "t.name LIKE 'CREATE %'")).map((name) => name.slice(7));
    // MariaDB's help lacks these.
    return [...new Set([...listed, 'VIEW', 'TRIGGER', 'PROCEDURE'])];
  },
  /** How to create each, and how to damage it. */
  objects: {
    TABLE: [
      'CREATE TABLE extra (id int PRIMARY KEY, twice int AS (id * 2)); INSERT INTO extra (id) VALUES (1)',
      'DROP TABLE extra',
    ],
    INDEX: ['CREATE UNIQUE INDEX own_code ON lot (code)', 'DROP INDEX own_code ON lot'],
    VIEW: ['CREATE VIEW own_view AS SELECT id FROM lot', 'ALTER VIEW own_view AS SELECT 1 AS id'],
    TRIGGER: [
      'CREATE TRIGGER own_trigger BEFORE INSERT ON lot FOR EACH ROW SET NEW.code = upper(NEW.code)',
      'DROP TRIGGER own_trigger',
    ],
    FUNCTION: [
      'CREATE FUNCTION own_function() RETURNS int DETERMINISTIC RETURN 1',
      'DROP FUNCTION own_function',
    ],
    PROCEDURE: ['CREATE PROCEDURE own_procedure() SELECT 1', 'DROP PROCEDURE own_procedure'],
    EVENT: [
      "CREATE EVENT own_event ON SCHEDULE EVERY 1 SECOND DO INSERT INTO receipt (code) VALUES ('job')",
      'DROP EVENT own_event',
    ],
    SEQUENCE: [
      'CREATE SEQUENCE own_sequence NOCACHE; DO NEXTVAL(own_sequence)',
      'ALTER SEQUENCE own_sequence RESTART',
    ],
    PACKAGE: [
      "SET sql_mode = ORACLE; EXECUTE IMMEDIATE 'CREATE PACKAGE own_package AS PROCEDURE p; END'; SET sql_mode = DEFAULT",
      'SET sql_mode = ORACLE; DROP PACKAGE own_package',
    ],
  },
  /** These belong to the server or to another object, or need a commercial edition. */
  leftOut:
    'DATABASE,SCHEMA,USER,ROLE,SERVER,TABLESPACE,LOGFILE GROUP,RESOURCE GROUP,SPATIAL REFERENCE SYSTEM,FUNCTION UDF,FUNCTION LOADABLE FUNCTION,PACKAGE BODY,LIBRARY,TABLE WITH VECTORS'.split(
      ',',
    ),
  createSite: async (admin, id, databases, mayHold = true) => {
    for (const name of databases) await admin.query(`CREATE DATABASE ${name} CHARSET utf8mb4`);
    await admin.query(
      `${(mayHold ? ownerGrants : backupGrants)(id, databases)}; SET GLOBAL event_scheduler = ON; CREATE USER ${id}mes IDENTIFIED BY 'pw'`,
    );
    if (mayHold && (await admin.query('SELECT version()'))[0][0].startsWith('5.'))
      await admin.query(`GRANT SUPER ON *.* TO ${id}`);
  },
  configure: async (admin, settings) => {
    for (const [name, value] of Object.entries(settings))
      await admin.query(`SET GLOBAL ${name} = ${typeof value === 'number' ? value : `'${value}'`}`);
  },
  state: async (url) => {
    const session = await connectMysql(url);
    return mysqlState(session, new URL(url).pathname.slice(1), ['receipt']).finally(session.close);
  },
  savedRows: (copy) => run('grep', ['-rhaoE', 'MES-[0-9]+|BY-HAND', copy]),
};

/** An ERP's database `erp` with the objects that a careless restore loses, owned by an account with the documented privileges. */
import { execFileSync } from 'node:child_process';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { startMariadb } from './mariadb.ts';
import { startSystemPostgres, systemPostgres } from './postgres.ts';

export const erpPassword = `s3cret @:/%41\\'"$&+密`;

export type ErpDatabase = {
  url: string;
  /** Runs statements in `erp` as the administrator. */
  sql: (statements: string) => string;
  /** The server's databases, and everything in and about `erp`. */
  state: () => string;
  stop: () => Promise<void>;
};

const run = (program: string, args: string[], input = ''): string =>
  execFileSync(program, args, { input, encoding: 'utf8', stdio: 'pipe' }).trim();

const urlOf = (admin: string): string => {
  const { protocol, host } = new URL(admin);
  return `${protocol}//erp:${encodeURIComponent(erpPassword)}@${host}/erp`;
};

const postgresql = async (): Promise<ErpDatabase> => {
  const server = await startSystemPostgres();
  const admin = server.url.replace(/postgres$/, 'erp?client_encoding=UTF8');
  const psql = (url: string, text: string): string =>
    run(`${systemPostgres}/psql`, ['-XAtq', '-vON_ERROR_STOP=1', url], text);
  const sql = (text: string): string => psql(admin, text);
  psql(
    server.url,
    `CREATE ROLE erp LOGIN CREATEDB PASSWORD $p$${erpPassword}$p$; CREATE ROLE reader; CREATE ROLE stock ROLE erp;
    CREATE DATABASE erp OWNER erp TEMPLATE template0 ENCODING 'EUC_CN' LOCALE 'C' CONNECTION LIMIT 40`,
  );
  sql(`SET ROLE erp;
    REVOKE ALL ON DATABASE erp FROM PUBLIC; GRANT CONNECT ON DATABASE erp TO reader; COMMENT ON DATABASE erp IS '生产''s';
    ALTER DATABASE erp SET search_path = "$user", public, "Odd, one"; ALTER DATABASE erp SET DateStyle = 'ISO, DMY';
    ALTER ROLE erp IN DATABASE erp SET work_mem = '9MB';
    CREATE EXTENSION pg_trgm;
    CREATE TABLE lot (id serial PRIMARY KEY, name text); CREATE TABLE log (name text);
    GRANT CREATE ON SCHEMA public TO stock; ALTER TABLE log OWNER TO stock; GRANT SELECT ON lot TO reader;
    CREATE FUNCTION logged() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (NEW.name); RETURN NEW; END';
    CREATE TRIGGER logged AFTER INSERT ON lot FOR EACH ROW EXECUTE FUNCTION logged();
    CREATE VIEW names AS SELECT name FROM lot; SELECT lo_from_bytea(0, 'scan');
    INSERT INTO lot (name) VALUES ('批次一'), ('L2'), (NULL)`);
  const state = (): string =>
    sql('SELECT datname FROM pg_database ORDER BY 1') +
    run(`${systemPostgres}/pg_dump`, ['--create', '-EUTF8', admin]).replaceAll(/^\\(un)?restrict .*/gm, '');
  return { url: urlOf(server.url), sql, state, stop: server.stop };
};

const mysql = async (): Promise<ErpDatabase> => {
  const server = await startMariadb();
  const address = ['--no-defaults', '-h127.0.0.1', `-P${server.port}`, '--default-character-set=utf8mb4'];
  const admin = [...address, '-usite', '-psite-password'];
  const sql = (text: string): string => run('mysql', [...admin, '-N', 'erp'], text);
  run(
    'mysql',
    admin,
    `CREATE DATABASE erp CHARACTER SET latin1 COMMENT 'live'; CREATE USER reader;
    CREATE USER erp IDENTIFIED BY '${erpPassword.replaceAll(/['\\]/g, '\\$&')}';
    GRANT ALL ON erp.* TO erp; GRANT ALL ON \`erp\\_perennial\`.* TO erp`,
  );
  run(
    'mysql',
    [...address, '-uerp', `-p${erpPassword}`, 'erp'],
    `CREATE FUNCTION twice(n int) RETURNS int DETERMINISTIC RETURN 2 * n;
    ALTER DATABASE erp CHARACTER SET gbk COLLATE gbk_bin;
    CREATE TABLE lot (id serial, name text, scan blob DEFAULT 0x00ff0d0a); CREATE TABLE log (name text);
    CREATE TRIGGER erp.logged AFTER INSERT ON erp.lot FOR EACH ROW INSERT INTO log VALUES (NEW.name);
    CREATE VIEW names AS SELECT name, twice(id) AS n FROM lot;
    CREATE EVENT purge_log ON SCHEDULE EVERY 1 DAY DO DELETE FROM erp.log;
    INSERT INTO lot (name) VALUES ('批次一'), ('L2'), (NULL)`,
  );
  sql('GRANT SELECT ON lot TO reader; GRANT EXECUTE ON FUNCTION twice TO reader');
  const state = (): string =>
    sql('SHOW DATABASES; SHOW GRANTS FOR reader') +
    run('mysqldump', [...admin, '-REB', '--hex-blob', '--skip-comments', 'erp']).replaceAll(/ +/g, ' ');
  return { url: urlOf(server.url()), sql, state, stop: server.stop };
};

export const startErpDatabase: Record<DatabaseEngine, () => Promise<ErpDatabase>> = { postgresql, mysql };

/** Lists the databases on a site's server, from its catalogue alone. */
import { hash } from 'node:crypto';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type { SurveyAnswer } from '@perennial/domain/delivery/site-survey/schema';
import type { Query } from '../data/catalogue.ts';

const queries: Record<DatabaseEngine, Record<'home' | 'databases', string>> = {
  postgresql: {
    home: "SELECT current_database(), system_identifier, current_setting('port') FROM pg_control_system()",
    databases: "SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres' ORDER BY 1",
  },
  mysql: {
    home: 'SELECT DATABASE(), @@hostname, @@port, @@datadir',
    databases: `SELECT schema_name FROM information_schema.schemata
      WHERE schema_name NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') ORDER BY 1`,
  },
};

/** The databases of test restores. */
const isSpare = (name: string): boolean => /(_perennial|^perennial_[0-9a-f]{16})(_old)?$/.test(name);

/** MySQL lists only the databases on which the account has a privilege. */
const seesAll = async (query: Query, engine: DatabaseEngine): Promise<boolean> =>
  engine === 'postgresql' ||
  (await query('SHOW GRANTS')).some(([grant]) =>
    /\b(ALL|SELECT|SHOW DATABASES)\b.* ON \*\.\* /.test(grant ?? ''),
  );

export const surveyServer = async (query: Query, engine: DatabaseEngine): Promise<SurveyAnswer> => {
  const [[database, ...server] = []] = await query(queries[engine].home);
  if (!database) throw new Error('The connection names no database.');
  const others = (await query(queries[engine].databases)).flatMap(([name]) =>
    name && name !== database && !isSpare(name) ? name : [],
  );
  return {
    home: { database, server: hash('sha256', server.join('/')) },
    items: [database, ...others].map((name) => ({ kind: 'databases', name })),
    unknown: (await seesAll(query, engine)) ? [] : [{ kind: 'databases', needs: 'SHOW DATABASES' }],
  };
};

/** Databases whose migration user has exactly the privileges that docs/delivery/migration-capture.md names. */
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import type { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import type { TestPostgres } from '@perennial/connectors/testing/postgres';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { expect, onTestFinished } from 'vitest';
import { migrationSteps } from '../create.ts';
import { asActivity } from './as-activity.ts';
import { connections, createDatabase, draft } from './drafted.ts';
import { stepsOf } from './run-steps.ts';

export type TestDatabase = {
  engine: 'postgres' | 'mysql';
  name: string;
  /** Of the migration user, who has the database's name. */
  url: string;
  /** Runs statements as an administrator, and returns the rows of the last one. */
  run: (...statements: string[]) => Promise<(string | null)[][]>;
};

let made = 0;
const urlOf = (url: string, user: string): string => url.replace('site:site-password', `${user}:secret`);

/** The role `<name>_app` owns what `ddl` creates. */
export const postgresDatabase = async (
  server: TestPostgres,
  ddl: string,
  attributes = '',
): Promise<TestDatabase> => {
  made += 1;
  const name = `least_${made}`;
  const { url, client } = await createDatabase(server, name);
  onTestFinished(async () => {
    await client.query(
      'SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE database = $1',
      [name],
    );
    await client.end();
  });
  await client.query(`CREATE ROLE ${name}_app; CREATE ROLE ${name} LOGIN PASSWORD 'secret' ${attributes} IN ROLE ${name}_app;
    GRANT CREATE ON DATABASE ${name} TO ${name}_app; GRANT CREATE ON SCHEMA public TO ${name}_app`);
  const owner = await openSession({ connectionString: url, name: 'erp', schema: 'public' });
  await owner.query(`SET ROLE ${name}_app; ${ddl}`).finally(() => owner.end());
  const run: TestDatabase['run'] = async (...statements) => {
    let rows: (string | null)[][] = [];
    for (const sql of statements) rows = await textRows(client, sql);
    return rows;
  };
  return { engine: 'postgres', name, url: urlOf(url, name), run };
};

export const mariadbDatabase = async (world: MysqlWorld, ...ddl: string[]): Promise<TestDatabase> => {
  made += 1;
  const name = `least${made}`;
  const run: TestDatabase['run'] = async (...statements) => {
    let rows = await world.run(`USE ${name}`);
    for (const sql of statements) rows = await world.run(sql);
    return rows;
  };
  await world.run(`CREATE DATABASE ${name} CHARACTER SET utf8mb4`);
  await run(
    `CREATE USER ${name} IDENTIFIED BY 'secret'`,
    `GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, TRIGGER ON ${name}.* TO ${name}`,
    ...ddl,
  );
  return { engine: 'mysql', name, url: urlOf(world.server.url(name), name), run };
};

type Step = Exclude<keyof MigrationStepActivities, `${string}Table${string}`>;

/** The drafted plan between two databases, and its steps. */
export const migrationOf = async (
  old: TestDatabase,
  fresh: TestDatabase,
  edit = (plan: Plan): Plan => plan,
) => {
  const urls: Record<string, string> = { [connections.source]: old.url, [connections.target]: fresh.url };
  const plan = edit(await draft(old.engine, urls));
  const { of, load, deps } = stepsOf(plan, urls);
  const steps = migrationSteps(deps);
  const step = (name: Step, more: { load?: string } = {}): Promise<StepResult> =>
    asActivity(() => steps[name]({ ...of, fence: 1, rollbackFence: 1, late: false, ...more }));
  /** Expects each step to pass, and returns the answers. */
  const pass = async (...names: Step[]): Promise<StepResult[]> => {
    const answers: StepResult[] = [];
    for (const name of names) {
      answers.push(await step(name));
      expect(answers.at(-1), name).toMatchObject({ verdict: 'passed', findings: [] });
    }
    return answers;
  };
  return {
    plan,
    deps,
    of,
    step,
    pass,
    load: async () => expect(await load()).toEqual([]),
    /** Returns how many tables were compared in full inside the freeze. */
    cutOver: async (): Promise<number | undefined> => {
      const [, , last] = await pass(
        'freeze',
        'barrier',
        'lastDelta',
        'verifyTouched',
        'setSequences',
        'startReverse',
        'flip',
        'stopDelta',
      );
      return last?.counts?.compared;
    },
    rollBack: () =>
      pass(
        'applyReverse',
        'checkReverse',
        'freezeTarget',
        'applyReverse',
        'verifyReverse',
        'unflip',
        'unfreeze',
        'stopReverse',
      ),
  };
};

export const expectEqual = async (
  old: TestDatabase,
  fresh: TestDatabase,
  ...tables: string[]
): Promise<void> => {
  for (const table of tables) {
    const sql = `SELECT * FROM ${table} ORDER BY 1`;
    expect(await fresh.run(sql), table).toEqual(await old.run(sql));
  }
};

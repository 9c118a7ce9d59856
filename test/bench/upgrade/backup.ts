/** The built-in backup and its restore, against the bare tools with the same compression, parallelism and durability. */
import { erpPassword, startErpDatabase } from '@perennial/connectors/testing/erp-databases';
import { createScriptSite } from '@perennial/connectors/testing/script-site';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part, Say } from '../part.ts';

const table =
  'CREATE TABLE item (id bigint PRIMARY KEY, code char(32) UNIQUE, name text, qty decimal(18, 6))';
const insert =
  "INSERT INTO item SELECT seq, md5(concat(seq)), concat('一次性使用无菌手术包 ', seq), seq / 7.0 FROM";

const engines = {
  postgresql: {
    // Bare pg_restore cannot give a table to another role unless it runs as a superuser.
    fill: (rows: number) =>
      `SET ROLE erp; ALTER TABLE log OWNER TO erp; ${table}; ${insert} generate_series(1, ${rows}) seq; VACUUM item`,
    backup: 'pg_dump -Fc -Z1 -f dump erp',
    restore:
      'dropdb erp; createdb -T template0 -E EUC_CN -l C erp; pg_restore -j 2 -d erp dump; psql -c ANALYZE erp',
  },
  mysql: {
    fill: (rows: number) => `${table}; ${insert} seq_1_to_${rows}`,
    backup:
      'mysqldump -h127.0.0.1 -uerp --single-transaction --no-tablespaces --hex-blob --add-drop-database -REB erp >dump',
    restore: 'mysql -h127.0.0.1 -uerp <dump',
  },
};

type Case = { id: string; engine: DatabaseEngine; alter?: string };

/** A FLOAT column, which the bare tool rounds, makes the built-in backup read the rows itself. */
const cases: Case[] = [
  { id: 'postgresql', engine: 'postgresql' },
  { id: 'mysql', engine: 'mysql' },
  { id: 'mysql_float', engine: 'mysql', alter: 'ALTER TABLE item ADD weight float DEFAULT 1.25' },
];

const measure = async (
  { id, engine, alter }: Case,
  rows: number,
  reps: number,
  say: Say,
): Promise<Result[]> => {
  const database = await startErpDatabase[engine]();
  const { port } = new URL(database.url);
  const site = await createScriptSite({
    DATABASE_URL: database.url,
    PGHOST: '127.0.0.1',
    PGPORT: port,
    PGUSER: 'erp',
    PGPASSWORD: erpPassword,
    MYSQL_TCP_PORT: port,
    MYSQL_PWD: erpPassword,
  });
  const seconds = async (script: string): Promise<number> => {
    const began = performance.now();
    await site.must(script);
    return (performance.now() - began) / 1_000;
  };
  const { fill, backup, restore } = engines[engine];
  const steps = builtInSteps({ engine, folders: ['files'] });
  const scripts = {
    bare: [
      `${backup}; tar -cf files.tar files; sync dump files.tar`,
      `${restore}; rm -r files; tar -xf files.tar; sync -f files`,
    ],
    // The snapshot's undo restores the backup, which has the same format.
    builtIn: [
      steps.backup.run,
      `cp perennial-backups/plant/U-1/{backup,snapshot}.latest\n${steps.snapshot.undo}`,
    ],
  };
  const ratios: Record<'backup' | 'restore' | 'backup_and_restore', number[]> = {
    backup: [],
    restore: [],
    backup_and_restore: [],
  };
  try {
    database.sql(fill(rows));
    if (alter) database.sql(alter);
    await site.must(`mkdir files; head -c ${50 * rows} /dev/urandom | split -b 100k -a 5 - files/`);
    for (let rep = 0; rep < reps; rep += 1) {
      const took = { bare: { backup: 0, restore: 0 }, builtIn: { backup: 0, restore: 0 } };
      for (const side of rep % 2 === 0 ? (['bare', 'builtIn'] as const) : (['builtIn', 'bare'] as const)) {
        const [save = '', load = ''] = scripts[side];
        await site.must('rm -rf dump files.tar perennial-backups; sync -f .');
        took[side].backup = await seconds(save);
        database.sql('DELETE FROM item WHERE id = 1');
        took[side].restore = await seconds(load);
        if (database.sql('SELECT count(*) FROM item') !== `${rows}`)
          throw new Error(`The ${side} restore lost rows`);
      }
      const { bare, builtIn } = took;
      ratios.backup.push(builtIn.backup / bare.backup);
      ratios.restore.push(builtIn.restore / bare.restore);
      ratios.backup_and_restore.push((builtIn.backup + builtIn.restore) / (bare.backup + bare.restore));
      const shown = (one: typeof bare): string => `${one.backup.toFixed(1)} + ${one.restore.toFixed(1)} s`;
      say(`backup ${id} ${rep + 1}/${reps}: ${rows} rows, built-in ${shown(builtIn)}, bare ${shown(bare)}`);
    }
  } finally {
    await Promise.all([database.stop(), site.remove()]);
  }
  return Object.entries(ratios).map(([name, values]) =>
    resultOf(`${id}_${name}_vs_bare`, values, 'x', { op: '<=', target: 1.15 }),
  );
};

/** Each row comes with 50 bytes of attachments. */
export const backups =
  (rows: number): Part<unknown> =>
  async (_, reps, say) => {
    const results: Result[] = [];
    for (const one of cases) results.push(...(await measure(one, rows, reps, say)));
    return results;
  };

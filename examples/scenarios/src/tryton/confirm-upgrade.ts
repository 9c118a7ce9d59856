/** Confirms the upgrade's report, statement by statement. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { type Copy, confirm, countPresent } from './confirm.ts';
import type { Server } from './database.ts';
import { newVersion, oldVersion } from './install.ts';
import { run } from './run.ts';
import type { TrytonSite } from './sites.ts';
import { perennial } from './vendor.ts';
import type { World } from './world.ts';
import { runningVersion } from './writer.ts';

const lossSchema = z.object({
  site: z.string(),
  since: z.iso.datetime({ offset: true }),
  tables: z.array(z.object({ name: z.string(), before: z.int(), now: z.int() })),
  files: z.object({ added: z.int() }),
  backup: z.string(),
});
const comparison = z.object({ evidence: z.string() }).optional();
const reportedSite = z.object({
  site: z.string(),
  state: z.string(),
  version: z.string(),
  comparison,
  rollback: z.object({ comparison }).optional(),
});
const reportSchema = z.object({
  rehearsal: reportedSite,
  staging: reportedSite.optional(),
  reported: z.array(reportedSite),
  rollbacks: z.object({ verified: z.int() }),
  losses: z.array(lossSchema),
});

const liveCopy = ({ id, database, folder }: TrytonSite): Copy => ({
  database,
  files: join(folder, 'files', id),
});

const columns = `SELECT md5(string_agg(table_name || column_name || data_type, ',' ORDER BY table_name, column_name))
  FROM information_schema.columns WHERE table_schema = 'public'`;
const stock = 'SELECT sum(quantity) FROM stock_move GROUP BY lot ORDER BY lot';

export type Original = { columns: string; stock: string[] };

/** Every site starts with the same schema and stock. */
export const readOriginal = async ({ server: { sql }, staging }: World): Promise<Original> => ({
  columns: String(await sql(staging.database, columns)),
  stock: await sql(staging.database, stock),
});

/** All but the product file's `volatile` ones. */
const comparedTables = `SELECT tablename FROM pg_tables WHERE schemaname = 'public'
  AND tablename NOT IN ('ir_cache', 'ir_session', 'ir_session_wizard', 'res_user_login_attempt')`;

const forEachTable = async (
  { sql }: Server,
  database: string,
  query: (table: string) => string,
): Promise<string[]> => sql(database, (await sql(database, comparedTables)).map(query).join(' UNION ALL '));

const stated = (evidence: string, what: string): number =>
  Number(new RegExp(`${what} read: (\\d+)`).exec(evidence)?.[1]);

/** Users have only added rows since, so every row of the snapshot must be at the site, unchanged. */
const confirmRestore = async (
  server: Server,
  { id, folder, database }: TrytonSite,
  no: string,
  evidence: string,
): Promise<void> => {
  const snapshot = join(folder, 'perennial-backups', id, no, 'snapshot-1');
  const rowsOf = (url: string) =>
    forEachTable(server, url, (table) => `SELECT md5('${table}' || t::text) FROM "${table}" t`);
  const before = await rowsOf(await server.createDatabase(`${id}_snapshot`, join(snapshot, 'database.dump')));
  const now = new Set(await rowsOf(database));
  const listing = await run('tar', ['-tf', join(snapshot, 'files-0.tar')]);
  confirm(`${id}: rows compared`, stated(evidence, 'Rows'), before.length);
  confirm(`${id}: files compared`, stated(evidence, 'Files'), listing.match(/[^/\n]$/gm)?.length);
  confirm(`${id}: rows that differ from the snapshot`, 0, before.filter((row) => !now.has(row)).length);
};

const confirmLoss = async (
  { home, server, suzhou }: World,
  loss: z.output<typeof lossSchema>,
): Promise<void> => {
  const folder = join(home, 'discarded');
  await mkdir(folder);
  await run('tar', ['-xf', join(loss.backup, 'files-0.tar'), '-C', folder]);
  const database = await server.createDatabase('discarded', join(loss.backup, 'database.dump'));
  const backup = { database, files: join(folder, suzhou.id) };
  const count = async (url: string, rows: string): Promise<number> =>
    Number(await server.sql(url, `SELECT count(*) FROM ${rows}`));
  // Tryton stamps every row, in UTC.
  const since = `'${new Date(loss.since).toISOString()}'::timestamp`;

  const written = await forEachTable(
    server,
    database,
    (table) =>
      `SELECT DISTINCT '${table}' FROM "${table}" WHERE greatest(create_date, write_date) > ${since}`,
  );
  confirm('tables with discarded rows', loss.tables.map(({ name }) => name).sort(), written.sort());
  for (const { name, before, now } of loss.tables) {
    confirm(`${name}: rows in the backup`, now, await count(database, name));
    confirm(
      `${name}: rows after the rollback`,
      before,
      await count(suzhou.database, `${name} WHERE create_date <= ${since}`),
    );
  }
  const newFiles = await run('find', [folder, '-type', 'f', '-newermt', loss.since, '-printf', '.']);
  confirm('discarded files in the backup', loss.files.added, newFiles.length);
  const discarded = suzhou.writer.written.filter(({ version }) => version === newVersion);
  confirm(
    `records saved on ${newVersion} that are in the backup`,
    discarded.length,
    await countPresent(server, backup, discarded),
  );
  confirm('of those, still at the site', 0, await countPresent(server, liveCopy(suzhou), discarded));
};

export const confirmUpgrade = async (world: World, no: string, original: Original): Promise<void> => {
  const { server, people, staging, suzhou, wuxi, ningbo } = world;
  await perennial(people.lead, 'upgrade', 'report', no);
  const {
    rehearsal,
    staging: followed,
    reported,
    rollbacks,
    losses,
  } = await people.lead.call('GET', `/v1/upgrades/${no}/report`, reportSchema);
  const restored: TrytonSite[] = [];
  for (const site of [staging, suzhou, wuxi, ningbo]) {
    const { id, database } = site;
    const outcome = [followed ?? rehearsal, ...reported].find((one) => one.site === id);
    const { state, version } = outcome ?? {};
    const { evidence = '' } = (outcome?.rollback ?? outcome)?.comparison ?? {};
    const isOld = String(await server.sql(database, columns)) === original.columns;
    if (isOld && site !== staging) restored.push(site);
    confirm(`${id}: outcome`, state, site === ningbo || site === staging ? 'done' : 'rolled-back');
    confirm(`${id}: running version`, version, await runningVersion(site));
    confirm(`${id}: version of the schema`, version, isOld ? oldVersion : newVersion);
    confirm(`${id}: stock moves by lot`, original.stock, await server.sql(database, stock));
    confirm(
      `${id}: tables compared`,
      stated(evidence, 'Tables'),
      (await server.sql(database, comparedTables)).length,
    );
    if (restored.includes(site)) await confirmRestore(server, site, no, evidence);
  }
  confirm('verified rollbacks', rollbacks.verified, restored.length);
  const { steps } = await people.lead.call(
    'GET',
    `/v1/upgrades/${no}/sites/${wuxi.id}`,
    z.object({ steps: z.array(z.unknown()) }),
  );
  confirm(
    `${wuxi.id} failed in its own script, after the schema migration`,
    true,
    JSON.stringify(steps).includes('custom_udi'),
  );
  for (const site of [suzhou, wuxi, ningbo]) {
    const kept = site.writer.written.filter(({ version }) => site !== suzhou || version === oldVersion);
    confirm(
      `${site.id}: users’ records that were kept, with their files`,
      kept.length,
      await countPresent(server, liveCopy(site), kept),
    );
  }
  confirm(
    'sites that lost data',
    losses.map(({ site }) => site),
    [suzhou.id],
  );
  for (const loss of losses) await confirmLoss(world, loss);
};

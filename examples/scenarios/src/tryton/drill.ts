/** A recovery drill of the kind of backup that a cron job makes: a `pg_dump` file, and a tar of the attachments. */
import { chmod, mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { z } from 'zod';
import { confirm, countPresent } from './confirm.ts';
import { signChecks } from './connect.ts';
import { run } from './run.ts';
import { perennial } from './vendor.ts';
import { signedBy, until } from './wait.ts';
import type { World } from './world.ts';

const onlyDrill = z.object({ items: z.tuple([z.object({ no: z.string() })]) });
const drillSchema = z.object({
  state: z.string(),
  approval: z.object({ no: z.string() }).optional(),
  result: z
    .object({ backup: z.string(), files: z.int(), comparison: z.string(), recoveredTo: z.string() })
    .partial()
    .optional(),
});

export const drill = async ({ home, server, people, wuxi: site }: World): Promise<void> => {
  const { lead, owner } = people;
  const nightly = join(home, 'nightly');
  const scratch = join(home, 'drills');
  await Promise.all([mkdir(nightly), mkdir(scratch)]);
  await chmod(scratch, 0o1777);
  // A policy accepts only plain paths, which the clone's need not be.
  const binaries = join(home, 'postgresql');
  await symlink(server.bin, binaries);
  const saved = [...site.writer.written];
  const dump = join(nightly, 'erp-1.dump');
  await server.tool('pg_dump', '-Fc', '-f', dump, site.database);
  // tar fails if a folder changes while it reads it.
  await run('cp', ['-r', join(site.folder, 'files'), nightly]);
  const listing = await run('tar', ['-cvf', 'files-1.tar', 'files'], { cwd: nightly });

  const settings = {
    restore: {
      kind: 'pg_dump',
      files: join(nightly, 'erp-*.dump'),
      attachments: join(nightly, 'files-*.tar'),
    },
    scratch,
    binaries,
    heartbeat: { query: "SELECT max(create_date) AT TIME ZONE 'UTC' FROM party_party", every: '2s' },
  };
  const policy = join(home, 'backup-policy.yaml');
  await writeFile(policy, stringify({ rpo: '24h', rto: '4h', encrypted: false, drill: settings }));
  await perennial(lead, 'backup-policy', 'set', site.id, policy);
  await signChecks(people, site.id);
  await perennial(lead, 'drill', 'request', site.id);
  const [{ no }] = (await lead.call('GET', '/v1/drills', onlyDrill)).items;
  const read = () => lead.call('GET', `/v1/drills/${no}`, drillSchema);
  await signedBy(await until('the drill’s approval', async () => (await read()).approval?.no), owner);
  const { backup, files, recoveredTo = '' } = await until('the drill', async () => (await read()).result);
  await perennial(lead, 'drill', 'show', no);

  const database = await server.createDatabase('nightly', dump);
  const newest = await server.sql(
    database,
    'SELECT floor(extract(epoch FROM max(create_date))) FROM party_party',
  );
  confirm('drill: outcome', (await read()).state, 'passed');
  confirm('drill: comparison with the site', (await read()).result?.comparison, 'complete');
  confirm('drill: restored file', backup, dump);
  confirm('drill: restored attachments', files, listing.match(/[^/\n]$/gm)?.length);
  confirm(
    'drill: time of the newest record, in epoch seconds',
    Math.floor(Date.parse(recoveredTo) / 1_000),
    Number(newest),
  );
  confirm(
    'drill: users’ records in that backup',
    saved.length,
    await countPresent(server, { database, files: join(nightly, 'files', site.id) }, saved),
  );
  confirm('drill: scratch copies left', 0, (await readdir(scratch)).length);
};

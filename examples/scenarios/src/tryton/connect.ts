/** Connects the sites as the tutorial does: one product file, a few lines for each site, and a site test. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { runAgent } from '../demo/agents.ts';
import { exampleFile } from './run.ts';
import { secretsOf, siteEntry } from './sites.ts';
import { customer, type People, perennial } from './vendor.ts';
import { signedBy, until } from './wait.ts';
import type { Defer, World } from './world.ts';

const always = {
  weekly: [{ days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '00:00', to: '24:00' }],
};
const withApproval = z.object({ approval: z.object({ no: z.string(), state: z.string() }).optional() });

/** The customer's owner signs the commands and queries that may run at the site outside an upgrade. */
export const signChecks = async ({ engineer, owner }: People, site: string): Promise<void> => {
  const request = async () =>
    (await engineer.call('POST', `/v1/sites/${site}/check-sets`, withApproval)).approval;
  await signedBy((await until('the check set', request)).no, owner);
  await until('the signed check set', async () => (await request())?.state === 'approved');
};

export const connect = async (
  { home, people, staging, suzhou, wuxi, ningbo }: World,
  defer: Defer,
): Promise<void> => {
  const { engineer, lead } = people;
  const sites = [staging, suzhou, wuxi, ningbo];
  const rows = sites.map(({ id }) => ({
    id,
    name: id,
    customer,
    maintenance: always,
    staging: id === staging.id,
    // The demo's sites share one server, whose superuser is `site`.
    exclude: { databases: ['*'], accounts: ['site'] },
  }));
  await lead.call('PUT', '/v1/registers/sites', z.unknown(), { rows });
  for (const [name, value] of [staging, suzhou, wuxi].flatMap(secretsOf))
    await lead.call('POST', '/v1/secrets', z.unknown(), { name, value });

  await perennial(engineer, 'product', 'apply', exampleFile('product.yaml'));
  const file = join(home, 'sites.yaml');
  await writeFile(file, sites.map((site) => `${siteEntry(site, site === ningbo)}\n`).join(''));
  await perennial(lead, 'register', 'import', 'sites', file, '--reason', 'Connect');
  const { id, folder, env, database, readOnly } = ningbo;
  const agent = await runAgent(lead, id, folder, {
    env,
    secrets: { DATABASE_URL: database },
    checks: { database: readOnly },
  });
  defer(agent.stop);

  await perennial(engineer, 'site', 'test', suzhou.id);
  for (const site of [ningbo, suzhou, wuxi]) await signChecks(people, site.id);
  await perennial(engineer, 'site', 'test', ningbo.id);
};

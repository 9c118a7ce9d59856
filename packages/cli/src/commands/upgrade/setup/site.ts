import { rm, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Cli } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { textFile } from '@perennial/cli-kit/files/read';
import { cannotWrite } from '@perennial/cli-kit/files/write';
import { lines } from '@perennial/cli-kit/output/format';
import type { UpgradeSetup } from '@perennial/client/client';
import { freeId } from '@perennial/domain/customers/register/free-id';
import { type Site, siteRow } from '@perennial/domain/customers/register/schema';
import { withInstalled } from '@perennial/features/customers/upgrade-setup/rules';
import { registerOf } from '../../register/rows.ts';
import { ask, choose, findNamed, type Options, readSetup, requireNamed, u } from './ask.ts';

type SiteOptions = Options & { staging?: true; newAgent?: true };

/** An import changes only the fields that it is given. */
const saveSite = async (cli: Cli, fields: Partial<Site>): Promise<void> => {
  const file = textFile('site', JSON.stringify([fields]), 'application/json');
  await cli.intake.post('/v1/registers/{name}/import', { name: 'sites', file, reason: u('reason') });
};

/** Returns the named site, or a new one that is not saved yet. */
const askSite = async (cli: Cli, options: SiteOptions, { sites, customers }: UpgradeSetup): Promise<Site> => {
  const { staging } = options;
  const customer = options.customer && requireNamed(customers, options.customer).id;
  const candidates = sites.filter((site) => !customer || site.customer === customer);
  const [waiting, another] = candidates.filter(
    (site) => !site.connected && site.staging === Boolean(staging),
  );
  const suggested = waiting?.name ?? (staging && u('stagingName'));
  const name = await ask(cli, options, 'site', another ? undefined : suggested);
  const known = findNamed(candidates, name);
  // A rehearsal needs no signature, so one wrong answer must not turn a plant into a staging site.
  if (known && staging && !known.staging) throw usage(u('productionSite', { name }));
  if (known) return siteRow.parse((await registerOf(cli, 'sites').get(known.id)).body);
  const id = freeId(name, staging ? 'staging' : 'site', sites);
  return siteRow.parse({
    id,
    name,
    staging,
    customer: (await choose(cli, options, 'customer', customers)).id,
  });
};

/** One answer holds one weekly window, so any other schedule changes only by the option. Staging needs none. */
const askMaintenance = async (
  cli: Cli,
  options: Options,
  { staging, maintenance }: Site,
): Promise<Site['maintenance']> => {
  const { weekly = [], extra = [] } = maintenance ?? {};
  if (!options.window && (maintenance ? weekly.length !== 1 : staging)) return maintenance;
  const [current] = weekly.map(({ days, from, to }) => `${days.join(',')} ${from}-${to}`);
  return { extra, weekly: [await ask(cli, options, 'window', current)] };
};

/** Returns the name of the agent's file. The database's URLs go only into that file. */
const enrolAgent = async (cli: Cli, options: Options, site: string, id: string): Promise<string> => {
  const file = `${id}.agent.json`;
  const path = resolve(cli.cwd, file);
  // The key is returned only once, so first make sure that its file can be created.
  await writeFile(path, '', { flag: 'wx' }).catch(cannotWrite(file));
  await rm(path);
  const folder = await ask(cli, options, 'folder');
  const secrets = { DATABASE_URL: await ask(cli, options, 'database') };
  const checks = { database: cli.line && (await ask(cli, options, 'reader')) };
  const { config } = (await cli.intake.post('/v1/agents', { body: { id, site, folder } })).body;
  const text = `${JSON.stringify({ ...config, secrets, checks }, null, 2)}\n`;
  await writeFile(path, text, { mode: 0o600, flag: 'wx' }).catch(cannotWrite(file));
  await saveSite(cli, { id: site, target: { kind: 'agent', id }, checkAgent: id });
  return file;
};

/** Adds or corrects a site, and enrols an agent unless the site can be reached already. Returns the site's ID. */
export const connectSite = async (cli: Cli, options: SiteOptions): Promise<string> => {
  const setup = await readSetup(cli);
  const agents = (await cli.intake.get('/v1/agents')).body.items;
  const { id: product, from } = await choose(cli, options, 'product', setup.products);
  const site = await askSite(cli, options, setup);
  const { id, name, customer, staging, target, installed = [] } = site;
  const registered = installed.find((one) => one.product === product)?.version;
  const version = await ask(cli, options, 'installed', registered ?? (cli.line && from));
  await saveSite(cli, {
    id,
    name,
    customer,
    staging,
    installed: withInstalled(site, { product, version }),
    url: await ask(cli, options, 'url', site.url),
    maintenance: await askMaintenance(cli, options, site),
  });

  const current = agents.find((one) => target?.kind === 'agent' && one.id === target.id && !one.revokedAt);
  const needsAgent = options.newAgent || !target || (target.kind === 'agent' && !current);
  const file = needsAgent ? await enrolAgent(cli, options, id, freeId(id, 'agent', agents)) : undefined;
  if (file && current)
    await cli.intake.post('/v1/agents/{id}/revoke', { id: current.id, body: { reason: u('reason') } });
  cli.printResult({ id, file }, () =>
    lines(
      u('saved', { name: `${name} (${id})` }),
      file ? u('startAgent', { file, name }) : current && u('agentKept'),
    ),
  );
  return id;
};

/** Sites with the demo ERP in service, Perennial beside them, and the registers that know of both. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import type { Supervised } from '@perennial/devstack/process/supervised';
import { signInAs } from '@perennial/legacy-erp/demo/run';
import type { Ready, Stack } from '@perennial/legacy-erp/demo/stack';
import { stopServer } from '../erp/process.ts';
import { sitePorts } from '../ports.ts';
import { startAgent } from './agents.ts';
import { enterAll } from './registers.ts';
import type { People } from './run.ts';
import { createPlaces, type DemoPlace, type DemoSites, settingOf } from './sites.ts';

export type DemoWorld = { places: DemoPlace[]; ready: Ready; people: People; agents: Supervised[] };

type Of = {
  /** Starts Perennial; its worker needs these settings. */
  start: (settings: Record<string, string>) => Promise<Stack>;
  sites: DemoSites;
  say: (text: string) => void;
};

/** What was opened stands in `closing`, also when something fails. */
export const openWorld = async (
  { start, sites, say }: Of,
  closing: (() => Promise<unknown>)[],
): Promise<DemoWorld> => {
  const home = await mkdtemp(join(tmpdir(), 'perennial-upgrade-'));
  closing.push(() => rm(home, { recursive: true, force: true }));
  const server = await startPostgres();
  closing.push(server.stop);
  const { claim, release } = sitePorts();
  closing.push(async () => release());
  const places = await createPlaces(home, server.url, claim, sites);
  closing.push(() => Promise.all(places.map(({ site }) => stopServer(site.place))));
  say(`${places.length - 1} sites and a staging system are running the demo ERP 1.0.0`);
  const settings = Object.fromEntries(places.map(({ id, site }) => [settingOf(id), site.database]));
  const { ready, stop } = await start({ ...settings, PERENNIAL_SITE_FOLDERS: home });
  closing.push(stop);
  say(`Perennial is up: ${ready.temporalUi}`);
  const people = {
    engineer: await signInAs(ready, 'engineer'),
    lead: await signInAs(ready, 'lead'),
    qa: await signInAs(ready, 'qa'),
  };
  await enterAll(people.lead, places);
  const agents: Supervised[] = [];
  for (const place of places.filter(({ hasAgent }) => hasAgent)) {
    const agent = await startAgent(people.lead, place);
    closing.push(agent.stop);
    agents.push(agent);
    say(`${place.id} is behind a firewall: its site agent polls for steps to run`);
  }
  return { places, ready, people, agents };
};

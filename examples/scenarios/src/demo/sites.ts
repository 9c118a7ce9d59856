/** The sites of the demo: each an ERP of its own in a folder of its own, with users' data in it, in service. */
import { join } from 'node:path';
import { createSite } from '../create-site.ts';
import type { Site } from '../erp/place.ts';
import { healthOf, startServer } from '../erp/process.ts';

export type DemoPlace = { id: string; site: Site; fault: string | undefined; hasAgent: boolean };

/** `faults`: what the release breaks at each site, `none` for nothing. `agent`: the site whose agent does its steps, from 1. */
export type DemoSites = { faults: readonly string[]; agent: number };

export const stagingId = 'demo-staging';

export const createPlaces = async (
  home: string,
  server: string,
  claimPort: () => Promise<number>,
  { faults, agent }: DemoSites,
): Promise<DemoPlace[]> => {
  const places: DemoPlace[] = [];
  for (const [i, planted] of ['none', ...faults].entries()) {
    const id = i === 0 ? stagingId : `demo-${i}`;
    const fault = planted === 'none' ? undefined : planted;
    const site = await createSite({
      folder: join(home, id),
      server,
      name: id,
      port: await claimPort(),
      version: '1.0.0',
      faults: fault === undefined ? [] : [fault],
    });
    places.push({ id, site, fault, hasAgent: i > 0 && i === agent });
  }
  await Promise.all(places.map(({ site }) => startServer(site)));
  return places;
};

/** What users find there: the version that answers them, or nothing where they are kept out. */
export const servedBy = async ({ site }: DemoPlace): Promise<string | undefined> => {
  const health = await healthOf(site.port);
  return health && !health.closed ? health.version : undefined;
};

/** How the worker is told of a site's database, whose address has a password. */
export const settingOf = (id: string): string => `${id.toUpperCase().replaceAll('-', '_')}_DB`;

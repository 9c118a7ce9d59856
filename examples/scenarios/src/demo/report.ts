/** The report as it is filed, and whether each site is what it says. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import type { Session } from '@perennial/legacy-erp/demo/http';
import { z } from 'zod';
import { type DemoPlace, servedBy } from './sites.ts';

const site = z.looseObject({
  site: z.string(),
  wave: z.number(),
  state: z.string(),
  version: z.string().optional(),
  downtimeMs: z.number(),
  rollback: z.looseObject({ reason: z.string(), verdict: z.string().optional() }).optional(),
});
const shape = z.looseObject({
  reported: z.array(site),
  staging: site.optional(),
  rollbacks: z.object({ attempted: z.number(), verified: z.number(), successPct: z.number().nullable() }),
});
export type Report = z.output<typeof shape>;

const installedAt = z.looseObject({
  installed: z.array(z.looseObject({ product: z.string(), version: z.string() })),
});

/** Orders that the site's own journal has begun more than once. */
const begunTwiceAt = async ({ site: { place } }: DemoPlace): Promise<string[]> => {
  const files = (await readdir(place.at('.perennial'))).filter((file) => file.endsWith('.begun'));
  const entries = await Promise.all(files.map((file) => readFile(place.at('.perennial', file), 'utf8')));
  const keys = entries.flatMap((text) => text.trim().split('\n')).map((line) => line.split(' ')[0] ?? '');
  return keys.filter((key, i) => keys.indexOf(key) !== i);
};

/** Answers what is not as reported: at the site itself, or in the register. */
const differencesAt = async (
  { call }: Session,
  place: DemoPlace,
  version: string | undefined,
): Promise<string[]> => {
  const served = await servedBy(place);
  const { installed } = await call('GET', `/v1/registers/sites/${place.id}`, installedAt);
  const entered = installed.find(({ product }) => product === 'demo-erp')?.version;
  return [
    ...(await begunTwiceAt(place)).map((key) => `${place.id} started ${key} twice`),
    ...(served === version ? [] : [`${place.id} serves ${served}, but the report says ${version}`]),
    ...(entered === version ? [] : [`${place.id} is registered with ${entered}, not ${version}`]),
  ];
};

export const fileReport = async (
  session: Session,
  no: string,
  places: readonly DemoPlace[],
  file: string,
): Promise<{ report: Report; differing: string[] }> => {
  const report = await session.call('GET', `/v1/upgrades/${no}/report`, shape);
  await writeFile(file, `${JSON.stringify(report, null, 2)}\n`);
  const differing: string[] = [];
  for (const place of places) {
    const reported = [...report.reported, report.staging].find((one) => one?.site === place.id);
    // A staging site that did not follow the rollout was only rehearsed.
    differing.push(...(await differencesAt(session, place, reported ? reported.version : '1.0.0')));
  }
  return { report, differing };
};

/** What became of each site, a line each, and of the rollbacks. */
export const summaryOf = ({ reported, rollbacks }: Report): string[] => [
  ...reported.map(({ site: id, wave, state, version = 'version unknown', downtimeMs, rollback }) => {
    const off = `downtime ${(downtimeMs / 1_000).toFixed(1)} s`;
    const why = rollback ? `; rolled back automatically: ${rollback.reason}` : '';
    return `wave ${wave}, ${id}: ${state}, ${version}, ${off}${why}`;
  }),
  `rollbacks: ${rollbacks.attempted} attempted, ${rollbacks.verified} verified (${rollbacks.successPct ?? '-'} %)`,
];

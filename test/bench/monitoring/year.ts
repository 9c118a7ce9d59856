/** A year's availability of all sites, over HTTP. */
import { openStore } from '@perennial/features/open-store';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { addSite, monitorsPerSite, openFleet, scope } from './fleet.ts';
import type { Size } from './load.ts';

const [minuteMs, stepMs, steps] = [60_000, 12 * 86_400_000, 30];
/** Of each site's monitors. */
const counted = 4;

/** Availability reads state changes, not results, so sparse results suffice: 60 outages a year for each counted monitor. */
export const aYear: Part<Size> = async ({ sites: count }, reps, say) => {
  await using fleet = await openFleet(['intake']);
  const start = Date.now() - steps * stepMs;
  let now = start;
  const past = openStore({ uri: fleet.stack.ready.mongodb, now: () => now });
  const sites = Array.from({ length: count }, (_, i) => `site-${i}`);
  const monitors = Array.from({ length: monitorsPerSite }, (_, i) => ({
    probe: { how: 'http', url: 'site:/' },
    everyMs: stepMs,
    failAfter: 1,
    recoverAfter: 1,
    availability: i < counted,
  }));
  for (const site of sites) await addSite(past, site, fleet.url, monitors);
  for (let step = 0; step < steps; step += 1) {
    const at = start + step * stepMs;
    now = at + 60 * minuteMs;
    for (let m = 0; m < counted; m += 1) {
      const results = (['down', 'up', 'down', 'up'] as const).map((verdict, i) => ({
        at: at + (4 * m + i) * minuteMs,
        verdict,
        tookMs: 5,
        evidence: '',
      }));
      await past.monitors.record(sites.map((site) => ({ tenant: scope.tenant, site, id: `m${m}`, results })));
    }
  }
  await past.close();
  say(`a year of ${count} sites is stored`);
  const times: number[] = [];
  for (let rep = 0; rep < Math.max(reps, 3); rep += 1) {
    const began = performance.now();
    const response = await fetch(`${fleet.intake}/v1/availability?from=${new Date(start).toISOString()}`, {
      headers: { authorization: `Bearer ${fleet.key}` },
    });
    const { items = [] } = (await response.json()) as { items?: { downMs: number }[] };
    times.push((performance.now() - began) / 1_000);
    const downMinutes = items.map(({ downMs }) => downMs / minuteMs);
    // The weekly window may cover a few of the minutes.
    if (downMinutes.length !== count || downMinutes.some((n) => Math.abs(n - steps * counted * 2) > 5))
      throw new Error(`wrong downtime: ${downMinutes}`);
  }
  return [resultOf('year_availability', times, 's', { op: '<=', target: 1 })];
};

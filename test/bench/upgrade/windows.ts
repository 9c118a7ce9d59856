/** Sites that are worked on side by side in short windows: whoever would run over is brought back in time. */
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { stepEnds } from './histories.ts';
import { upgradeFleet } from './ours.ts';
import { lateBy, type Windows } from './simulated-windows.ts';
import type { World } from './world.ts';

const windows: Windows = { openMs: 120_000, everyMs: 150_000 };
const stepMs = 1_000;
const queue = 'windows';

export const windowCloses =
  (count: number): Part<World> =>
  async ({ client, store, hire }, reps, say): Promise<Result[]> => {
    const worker = await hire(queue, { stepMs, windows });
    const found = { late: [], latest: [], back: [] } as Record<'late' | 'latest' | 'back', number[]>;
    for (let rep = 0; rep < reps; rep += 1) {
      const fleet = await upgradeFleet({ client, store, queue }, { count, wave: count });
      const { tenant, no, sites, seconds } = fleet;
      const scope: Scope = { tenant, actor: systemActor, requestId: 'bench' };
      const over: number[] = [];
      let back = 0;
      for (const site of sites) {
        const ends = await stepEnds(client, `site-upgrade/${tenant}/${no}/${site}`);
        over.push(Math.max(...ends.map((at) => lateBy(windows, at))));
        const record = await store.siteUpgrades.get(scope, no, site);
        if (record?.rollback ?? record?.rollbacks) back += 1;
      }
      found.late.push(over.filter((ms) => ms > 0).length);
      found.latest.push(Math.max(...over));
      found.back.push(back);
      say(
        `windows ${rep + 1}/${reps}: ${count} sites side by side ${seconds.toFixed(1)} s, ${found.late.at(-1)} late, ${back} brought back in time first`,
      );
    }
    await worker.stop();
    return [
      resultOf('sites_after_their_window', found.late, 'sites', { op: '<=', target: 0 }),
      resultOf('latest_after_window', found.latest, 'ms'),
      resultOf('sites_brought_back_in_time', found.back, 'sites'),
    ];
  };

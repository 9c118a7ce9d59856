/** Sites that are only played: each step passes after its time, or is given up when it has to be, as at a real site. */
import { setTimeout as wait } from 'node:timers/promises';
import type {
  Bounded,
  SiteAnswer,
  SiteRecordActivities,
  SiteStepActivities,
} from '@perennial/definitions/delivery/site-upgrade/activities';
import { type Windows, windowAt } from './simulated-windows.ts';

/** What a step says of itself: the instant it ended at the site, whenever that is heard of. */
const evidenceOf = (endedAt: number): string => `ended ${endedAt}`;
export const endIn = (evidence: string): number | undefined => {
  const [, at] = /^ended (\d+)$/.exec(evidence) ?? [];
  return at === undefined ? undefined : Number(at);
};

const always = 365 * 86_400_000;

export const simulatedSites = (
  stepMs: number,
  windows?: Windows,
): SiteStepActivities & Pick<SiteRecordActivities, 'nextWindow'> => {
  const pass = async (id: string): Promise<SiteAnswer> => ({
    results: [{ id, verdict: 'passed', evidence: 'simulated', tookMs: 0 }],
  });
  const run = async (id: string, { givenAt, timeoutMs }: Bounded): Promise<SiteAnswer> => {
    const leftMs = Math.max(0, givenAt + timeoutMs - Date.now());
    const tookMs = Math.min(stepMs, leftMs);
    if (tookMs > 0) await wait(tookMs);
    const verdict = leftMs < stepMs ? 'inconclusive' : 'passed';
    return { results: [{ id, verdict, evidence: evidenceOf(Date.now()), tookMs }] };
  };
  return {
    preflight: async () => ({ ...(await pass('pre-flight')), measured: {} }),
    runStep: (of) => run(of.step, of),
    measureInvariants: async () => ({ ...(await pass('invariants')), measured: {} }),
    deliverArtefacts: () => pass('deliver'),
    holdWriters: () => pass('site.writers'),
    releaseWriters: () => pass('site.writersReleased'),
    saveCopy: () => pass('site.copy'),
    compareData: () => pass('compare'),
    countLoss: () => Promise.reject(new Error('A simulated site has no data')),
    verifySite: () => pass('verify'),
    watchSite: () => pass('watch'),
    nextWindow: async ({ at, needMs, rehearsal }) => {
      // As a staging system that has agreed to none.
      const window = windows && !rehearsal ? windowAt(windows, at, needMs) : { from: at, to: at + always };
      return window ? { window: { ...window, endsWith: 'window' } } : {};
    },
  };
};

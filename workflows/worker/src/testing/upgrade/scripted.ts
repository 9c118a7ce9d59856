/** The activities of upgrades in memory: every site passes unless a test says else, and what was asked is written down. */
import { setTimeout as sleep } from 'node:timers/promises';
import type {
  SiteActivities,
  SiteAnswer,
  SiteRef,
  SiteStepActivities,
} from '@perennial/definitions/delivery/site-upgrade/activities';
import type {
  UpgradeActivities,
  UpgradeStepActivities,
} from '@perennial/definitions/delivery/upgrade/activities';
import type { ApprovalActivities } from '@perennial/definitions/platform/approval/activities';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { waveTermsOf } from '@perennial/domain/delivery/upgrade/run/terms/of-plan';
import { plannedSite } from '@perennial/domain/delivery/upgrade/site/planned';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { divide, type PlannedWave } from '@perennial/domain/delivery/upgrade/waves/rules';
import { joined } from '@perennial/domain/platform/flow/parts/rules';
import { approvalWorkflowId } from '@perennial/temporal/ids';
import { anApproval, aPolicy } from '@perennial/testkit/flow/an-approval';
import { planning } from '../office-hours.ts';
import { signedByName } from '../signed-by-name.ts';

export type Asked = { no: string; site: string; what: string; attempt: number };
type Says = (of: Asked) => Promise<SiteAnswer | undefined> | SiteAnswer | undefined;

export const scriptedUpgrade = () => {
  const plans = new Map<string, { plan: UpgradePlan; sites: string[]; waves: PlannedWave[] }>();
  const runs = new Map<string, UpgradeRecord>();
  const sites = new Map<string, SiteUpgrade>();
  const asked: Asked[] = [];
  const closedMs = new Map<string, number>();
  const opens = new Map<string, number>();
  const following = new Set<string>();
  const away = new Map<string, number>();
  let says: Says = () => undefined;
  let writeMs = 0;

  const planOf = (no: string) => {
    const found = plans.get(no);
    if (!found) throw new Error(`nobody has planned ${no}`);
    return found;
  };
  const answer = async ({ upgrade: no, site, attempt }: SiteRef, what: string): Promise<SiteAnswer> => {
    const of = { no, site, what, attempt };
    asked.push(of);
    return (await says(of)) ?? { results: [{ id: what, verdict: 'passed', evidence: 'x', tookMs: 1 }] };
  };

  const steps: SiteStepActivities & UpgradeStepActivities = {
    preflight: async (of) => ({ ...(await answer(of, 'pre-flight')), measured: { up: '12' } }),
    runStep: (of) => answer(of, `${of.direction} ${of.step}`),
    measureInvariants: async (of) => ({ ...(await answer(of, 'invariants')), measured: { stock: '7' } }),
    deliverArtefacts: (of) => answer(of, 'deliver'),
    compareData: (of) => answer(of, 'compare'),
    holdWriters: (of) => answer(of, 'site.writers'),
    releaseWriters: (of) => answer(of, 'site.writersReleased'),
    saveCopy: async (of) => ({
      ...(await answer(of, 'site.copy')),
      copy: { location: '/copy', caveats: [] },
    }),
    countLoss: async (of) => ({
      ...(await answer(of, 'count loss')),
      loss: {
        since: of.since,
        countedAt: of.givenAt,
        tables: [{ name: 'stock', before: 3, now: 4 }],
        unknown: [],
      },
    }),
    verifySite: (of) => answer(of, `verify ${of.version}`),
    watchSite: (of) => answer(of, 'watch'),
    planSites: async ({ no }) => {
      const { plan, waves } = planOf(no);
      return { findings: [], waves: waves.map((w) => ({ ...waveTermsOf(plan, w), sites: w.sites.length })) };
    },
    judgeRehearsal: async () => ({ findings: [], rehearsedMs: 5 }),
    giveNotice: async () => ({ findings: [], until: Date.now() }),
    removeScratch: async () => ({ findings: [] }),
    checkStaging: async ({ no }) => ({ findings: [], follows: following.has(no) }),
    reviewUpgrade: async () => ({ findings: [] }),
  };
  const records: Omit<SiteActivities & UpgradeActivities, keyof typeof steps> &
    ApprovalActivities &
    typeof planning = {
    openSite: async ({ tenant, upgrade, site }) => {
      const { plan, waves } = planOf(upgrade);
      const wave = waves.find((w) => w.sites.includes(site))?.number ?? 0;
      const known = sites.get(`${upgrade}/${site}`);
      const version = { planHash: 'a'.repeat(64), from: '1.0.0', to: '1.1.0' };
      const place = { tenant, upgrade, site, wave, customer: 'acme', ...version };
      const record = known ?? { ...plannedSite(place, Date.now()), seq: 1, rev: 1 };
      return { record, terms: siteTermsOf(plan) };
    },
    openSitePart: () => Promise.reject(new Error('no site of a test is as long as that')),
    nextWindow: async ({ upgrade, site, at }) => {
      const key = `${upgrade}/${site}`;
      const opening = opens.get(key) ?? at + (closedMs.get(upgrade) ?? 0);
      opens.set(key, opening);
      const from = Math.max(at, opening);
      return { window: { from, to: from + 864_000_000, endsWith: 'window' } };
    },
    projectSite: async (projection, ...parts) => {
      const { record } = joined(projection, parts);
      const left = away.get(record.upgrade) ?? 0;
      away.set(record.upgrade, left - 1);
      if (left > 0) throw new Error('the store is away');
      if (writeMs > 0) await sleep(writeMs);
      sites.set(`${record.upgrade}/${record.site}`, record);
    },
    openWave: async ({ no, wave, at }) => ({
      sites: planOf(no).waves.find((w) => w.number === wave)?.sites ?? [],
      endsAt: at + 3_600_000,
    }),
    draftUpgradeApproval: async ({ tenant, no, approval, gate, attempt, author, openedAt, ...of }) =>
      anApproval({
        tenant,
        no: approval,
        gate,
        attempt,
        author,
        openedAt,
        seq: 0,
        subject: { type: 'upgrade', id: no },
        record: { type: 'upgrade-plan', id: no, version: of.planVersion, hash: of.planHash },
        policy: aPolicy({ seats: [{ role: 'qa', count: 1 }], need: 1 }),
        workflow: { id: approvalWorkflowId(tenant, approval) },
      }),
    draftLossApproval: async ({ tenant, upgrade, approval: { no, gate, attempt, at } }) =>
      anApproval({
        tenant,
        no,
        gate,
        attempt,
        openedAt: at,
        seq: 0,
        subject: { type: 'upgrade', id: upgrade },
        policy: aPolicy({ seats: [{ role: 'qa', count: 1 }], need: 1 }),
        workflow: { id: approvalWorkflowId(tenant, no) },
      }),
    projectUpgrade: async (projection, ...parts) => {
      const { record } = joined(projection, parts);
      runs.set(record.no, record);
    },
    ...signedByName,
    ...planning,
  };
  return {
    activities: { flow: records, io: steps },
    plan: (no: string, plan: UpgradePlan, of: string[]): void => {
      plans.set(no, {
        plan,
        sites: of,
        waves: divide(
          of.map((id) => ({ id })),
          plan.waves,
        ).waves,
      });
    },
    on: (does: Says): void => {
      const before = says;
      says = async (of) => (await does(of)) ?? before(of);
    },
    /** The window of each of its sites opens so long after it was first asked for; at once, unless this is said. */
    keepClosed: (no: string, ms: number): void => {
      closedMs.set(no, ms);
    },
    letStagingFollow: (no: string): void => {
      following.add(no);
    },
    /** So many times nothing can be written of its sites. */
    loseStore: (no: string, times: number): void => {
      away.set(no, times);
    },
    /** Each write of a site takes this long. */
    slowStore: (ms: number): void => {
      writeMs = ms;
    },
    run: (no: string) => runs.get(no),
    site: (no: string, site: string) => sites.get(`${no}/${site}`),
    asked: (no: string, site: string): string[] =>
      asked.filter((a) => a.no === no && a.site === site).map((a) => a.what),
  };
};

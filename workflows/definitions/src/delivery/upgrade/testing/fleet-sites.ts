/** The site reducers of a simulated fleet, with scripted actions. */

import { nextWindow } from '@perennial/domain/delivery/freeze/windows';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { renewalOf } from '@perennial/domain/delivery/upgrade/site/renewal/renew';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { nextAction } from '../../site-upgrade/actions.ts';
import { apply as applySite, initialState as beginSite } from '../../site-upgrade/apply.ts';
import type { SiteOrder, SiteStatusReport } from '../../site-upgrade/contract.ts';
import { countKey } from '../../site-upgrade/hold.ts';
import { reportKey } from '../../site-upgrade/parent-reporter.ts';
import type { WorkflowState as Site, ReducerEvent as SiteHappening } from '../../site-upgrade/state.ts';
import { statusReportOf } from '../../site-upgrade/status.ts';
import { always, minute } from '../../site-upgrade/testing/play.ts';
import { earliestStart } from '../../site-upgrade/time.ts';
import type { Did, Options, World } from './fleet-world.ts';

export const fleetSites = (
  world: World,
  { sites, script, loss }: Options,
  report: (wave: number, told: SiteStatusReport) => void,
) => {
  const planOf = (hash: string): UpgradePlan => world.plans.get(hash) ?? world.plan;
  const members = new Map<string, { state: Site; wave: number; told: string }>();
  const did: Did[] = [];
  const feedSite = (site: string, what: SiteHappening): void => {
    const member = members.get(site);
    if (member) member.state = applySite(member.state, what, world.now);
  };

  /** Starts the site's workflow unless it is running. */
  const startSite = (site: string, wave: number, isFree: boolean): void => {
    const before = members.get(site)?.state;
    if (before && before.record.outcome === undefined) return;
    const { planHash } = world.run.record;
    const of = before?.record ?? aSite({ site, wave, planHash, openedAt: world.now, updatedAt: world.now });
    const renewal = renewalOf(of, { run: world.run.record, plan: world.plan });
    const terms = siteTermsOf(planOf(of.planHash));
    const begun = beginSite(
      { record: of, terms, isFree, ...(renewal ? { renewal } : {}) },
      { id: site, runId: 'r' },
      world.now,
    );
    members.set(site, { state: begun, wave, told: reportKey({ status: isFree ? 'working' : 'waiting' }) });
  };
  const orderSite = (site: string, wave: number, order: SiteOrder, isFree: boolean): void => {
    startSite(site, wave, isFree);
    feedSite(site, { type: 'order', order });
  };

  const settleSite = (site: string): boolean => {
    const member = members.get(site);
    if (!member) return false;
    const { state, wave } = member;
    if (state.asking) {
      const schedule = sites.find(({ id }) => id === site)?.schedule ?? always;
      const window = nextWindow(schedule, earliestStart(state, world.now), state.asking.needMs);
      feedSite(site, { type: 'window', key: state.asking.key, answer: window ? { window } : {} });
      return true;
    }
    const key = countKey(state);
    if (key && loss) {
      feedSite(site, {
        type: 'counted',
        result: { type: 'answered', key, answer: { loss: loss(site) } },
      });
      return true;
    }
    const told = statusReportOf(state);
    const news = reportKey(told);
    if (news === member.told) return false;
    member.told = news;
    report(wave, told);
    return true;
  };

  const endOf = (site: string, { state }: { state: Site }): number | undefined => {
    const { current, record: of } = state;
    const action = nextAction(state);
    if (!current || !action) return undefined;
    const scripted = script?.(site)(action, of);
    const ms = scripted === undefined || scripted instanceof Error ? minute : (scripted.ms ?? minute);
    return Math.min(current.endsBy, current.since + ms);
  };
  const finish = (site: string, state: Site): void => {
    const { current, record: of } = state;
    const action = nextAction(state);
    if (!current || !action) return;
    const scripted = script?.(site)(action, of);
    const back = of.rollback !== undefined && of.rollback.endedAt === undefined;
    did.push({ site, name: action.name, from: current.since, to: world.now, back });
    const id = 'step' in action ? action.step.id : action.name;
    const verdict =
      scripted === undefined || scripted instanceof Error ? 'passed' : (scripted.verdict ?? 'passed');
    const results = [{ id, verdict, evidence: 'x', tookMs: world.now - current.since }];
    feedSite(site, { type: 'answered', key: current.key, answer: { results, measured: { stock: '1' } } });
  };

  return { members, did, feedSite, startSite, orderSite, settleSite, endOf, finish };
};

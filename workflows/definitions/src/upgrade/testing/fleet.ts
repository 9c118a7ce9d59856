/**
 * Drives the upgrade, wave and site reducers on one simulated clock, without a server. Signals are delivered
 * immediately, each site has its own windows, and activity results are scripted.
 */

import { phaseRequest, plannedBy } from '@perennial/domain/flow/phase-clock/rules';
import type { KnownHours } from '@perennial/domain/flow/phase-plan/of-plan';
import type { SiteSchedule } from '@perennial/domain/freeze/rules';
import { nextWindow } from '@perennial/domain/freeze/windows';
import type { Actor } from '@perennial/domain/scope/rules';
import { planClock } from '@perennial/domain/sla/plan';
import { calendars } from '@perennial/domain/sla/testing/clocks';
import type { Loss } from '@perennial/domain/upgrade/loss/rules';
import type { UpgradePlan } from '@perennial/domain/upgrade/plan/rules';
import type {
  UpgradeCommand,
  UpgradeCommandBodies,
  UpgradeCommandName,
} from '@perennial/domain/upgrade/run/commands/rules';
import { openUpgrade } from '@perennial/domain/upgrade/run/open';
import type { UpgradeRefusal } from '@perennial/domain/upgrade/run/refusals/rules';
import type { WaveRun } from '@perennial/domain/upgrade/run/rules';
import { waveTermsOf } from '@perennial/domain/upgrade/run/terms/of-plan';
import type {
  SiteCommand,
  SiteCommandBodies,
  SiteCommandName,
} from '@perennial/domain/upgrade/site/commands/rules';
import type { SiteRefusal } from '@perennial/domain/upgrade/site/refusals/rules';
import { renewalOf } from '@perennial/domain/upgrade/site/renewal/renew';
import { siteTermsOf } from '@perennial/domain/upgrade/site/terms/rules';
import { aSite } from '@perennial/domain/upgrade/testing/a-site';
import { divide, type PlannedWave, type RingedSite } from '@perennial/domain/upgrade/waves/rules';
import { paceOf, rolloutEnd, type WaveToTime, waveEnd } from '@perennial/domain/upgrade/waves/schedule';
import type { Outcome } from '../../approval/contract.ts';
import { nextAction } from '../../site-upgrade/actions.ts';
import { refusalOf as siteRefusalOf } from '../../site-upgrade/allow.ts';
import { apply as applySite, begin as beginSite } from '../../site-upgrade/apply.ts';
import type { SiteOrder } from '../../site-upgrade/contract.ts';
import { nextDeadline as siteDeadline } from '../../site-upgrade/deadlines.ts';
import { countKey } from '../../site-upgrade/hold.ts';
import { reportKey } from '../../site-upgrade/parent-reporter.ts';
import type { WorkflowState as Site, ReducerEvent as SiteHappening } from '../../site-upgrade/state.ts';
import { statusReportOf } from '../../site-upgrade/status.ts';
import { always, lead, minute, type Script } from '../../site-upgrade/testing/play.ts';
import { earliestStart } from '../../site-upgrade/time.ts';
import { apply as applyWave, begin as beginWave, nextDeadline as waveDeadline } from '../../wave/apply.ts';
import type { WorkflowState as Wave, ReducerEvent as WaveHappening } from '../../wave/state.ts';
import { nextStep } from '../advance.ts';
import { refusalOf } from '../allow.ts';
import { apply, begin } from '../apply.ts';
import { nextDeadline } from '../deadlines.ts';
import { hasBegun } from '../draft.ts';
import { keyOf } from '../results.ts';
import type { ReducerEvent, StepAnswer, StepName, WorkflowState } from '../state.ts';

export type FleetSite = RingedSite & { schedule?: SiteSchedule };
export type Did = { site: string; name: string; from: number; to: number; back: boolean };

type Options = {
  plan: UpgradePlan;
  sites: FleetSite[];
  at: number;
  /** By site. */
  script?: (site: string) => Script;
  /** Overrides a step's result. By default it passes. */
  step?: (step: StepName) => Partial<StepAnswer> | Error | undefined;
  loss?: (site: string) => Loss;
  noticeMs?: number;
  /** Everybody signs at once. */
  signs?: boolean;
  /** Business hours of phases that wait for people. */
  hours?: KnownHours;
};

export const playFleet = ({
  sites,
  at,
  script,
  step,
  noticeMs = 0,
  signs = true,
  hours,
  ...options
}: Options) => {
  let { plan } = options;
  let now = at;
  let ids = 0;
  const opening = { tenant: 'north', no: 'U-1', plan, planHash: 'a'.repeat(64) };
  const author = { id: 'author', name: 'Author' };
  const plans = new Map([[opening.planHash, plan]]);
  const planOf = (hash: string): UpgradePlan => plans.get(hash) ?? plan;
  const { record } = openUpgrade(
    { ...opening, author, workflowId: 'u', requestId: 'test', ...(hours ? { hours } : {}) },
    now,
  );
  let run: WorkflowState = begin({ record }, { id: 'u', runId: 'r' });
  const waves = new Map<number, Wave>();
  const members = new Map<string, { state: Site; wave: number; told: string }>();
  const did: Did[] = [];
  let planned: PlannedWave[] = [];
  let rehearsed = 0;

  const feed = (what: ReducerEvent): void => {
    run = apply(run, what, now);
  };
  const feedWave = (number: number, what: WaveHappening): void => {
    const wave = waves.get(number);
    if (wave) waves.set(number, applyWave(wave, what, now));
  };
  const feedSite = (site: string, what: SiteHappening): void => {
    const member = members.get(site);
    if (member) member.state = applySite(member.state, what, now);
  };

  /** Starts the site's workflow unless it is running. */
  const startSite = (site: string, wave: number, isFree: boolean): void => {
    const before = members.get(site)?.state;
    if (before && before.record.outcome === undefined) return;
    const { planHash } = run.record;
    const of = before?.record ?? aSite({ site, wave, planHash, openedAt: now, updatedAt: now });
    const renewal = renewalOf(of, { run: run.record, plan });
    const terms = siteTermsOf(planOf(of.planHash));
    const begun = beginSite(
      { record: of, terms, isFree, ...(renewal ? { renewal } : {}) },
      { id: site, runId: 'r' },
      now,
    );
    members.set(site, { state: begun, wave, told: reportKey({ status: isFree ? 'working' : 'waiting' }) });
  };
  const orderSite = (site: string, wave: number, order: SiteOrder, isFree: boolean): void => {
    startSite(site, wave, isFree);
    feedSite(site, { type: 'order', order });
  };

  const outcome = (no: string, state: Outcome['state']): void =>
    feed({ type: 'approval', outcome: { no, state, at: now, breakGlass: false, mayNotExecute: [] } });

  const toTime = (wave: WaveRun): WaveToTime => {
    const of = planned.find(({ number }) => number === wave.number)?.sites ?? [];
    return {
      ...wave,
      sites: sites.filter(({ id }) => of.includes(id)).map(({ schedule }) => schedule ?? always),
    };
  };

  const answerStep = (name: StepName): void => {
    const scripted = step?.(name);
    const key = keyOf(run, name);
    if (scripted instanceof Error) {
      feed({ type: 'failed', key, reason: scripted.message });
      return;
    }
    const answer: StepAnswer = { findings: [], ...scripted };
    if (name === 'planSites') {
      const begun = run.record.waves.filter(hasBegun);
      const taken = new Set([...members.keys()]);
      const left = begun.length === 0 ? sites : sites.filter(({ id }) => !taken.has(id));
      planned = [
        ...planned.filter(({ number }) => begun.some((w) => w.number === number)),
        ...divide(left, plan.waves, begun.length).waves,
      ];
      answer.waves = planned
        .slice(begun.length)
        .map((wave) => ({ ...waveTermsOf(plan, wave), sites: wave.sites.length }));
    }
    if (name === 'giveNotice') {
      const until = now + noticeMs;
      answer.until = until;
      const pace = paceOf(siteTermsOf(plan), 7 * minute);
      const ends = rolloutEnd(run.record.waves.filter((wave) => !hasBegun(wave)).map(toTime), until, pace);
      answer.rolloutMs = Math.ceil(1.25 * (ends - until));
    }
    if (name === 'judgeRehearsal') answer.rehearsedMs = 7 * minute;
    feed({ type: 'answered', key, answer });
  };

  /** Runs all instantaneous work and returns whether there was any. */
  const settleRun = (): boolean => {
    const clock = run.record.phases.at(-1);
    if (clock?.hours && !clock.due && clock.endedAt === undefined && run.record.pausedAt === undefined) {
      const answer = plannedBy([planClock(phaseRequest(clock, now), calendars)]);
      const asked = { index: run.record.phases.length - 1, pauses: clock.pauses?.length ?? 0 };
      feed({ type: 'phase-planned', ...asked, ...answer });
      return true;
    }
    const name = nextStep(run);
    if (name && run.record.pausedAt === undefined) {
      answerStep(name);
      return true;
    }
    const [no] = run.asking;
    if (no !== undefined) {
      feed({ type: 'asked', no });
      if (signs) outcome(no, 'approved');
      return true;
    }
    const [telling] = run.tell;
    if (telling) {
      feed({ type: 'told', id: telling.command.id, no: telling.no, gone: false });
      if (telling.command.name === 'begin-execution') outcome(telling.no, 'executing');
      return true;
    }
    const site = run.record.terms.rehearsal;
    if (run.rehearsal === 'running' && rehearsed !== run.epoch) {
      rehearsed = run.epoch;
      orderSite(site, 0, { name: 'again' }, true);
      return true;
    }
    if (run.record.staging === 'following' && !members.get(site)?.state.record.rehearsed) {
      orderSite(site, 0, { name: 'follow' }, true);
      return true;
    }
    const begun = run.record.waves.find((wave) => hasBegun(wave) && !waves.has(wave.number));
    if (begun) {
      const of = planned.find(({ number }) => number === begun.number)?.sites ?? [];
      const input = { tenant: 'north', upgrade: 'U-1', sites: of, parent: { workflowId: 'u' }, wave: begun };
      waves.set(begun.number, beginWave(input, now));
      const endsAt = waveEnd(toTime(begun), now, paceOf(siteTermsOf(plan), 7 * minute));
      feed({ type: 'wave-timed', wave: begun.number, endsAt });
      return true;
    }
    const [sending] = run.sending;
    if (!sending) return false;
    feed({ type: 'sent', id: sending.id });
    const { wave, order } = sending;
    if (wave !== 0) feedWave(wave, { type: 'order', order });
    else if (order.name !== 'go-on' && order.name !== 'close') feedSite(site, { type: 'order', order });
    return true;
  };

  const settleWave = (number: number, wave: Wave): boolean => {
    const isFree = wave.members.length <= wave.terms.parallel;
    const [sending] = wave.sending;
    if (sending) {
      feedWave(number, { type: 'sent', id: sending.id });
      orderSite(sending.site, number, sending.order, isFree);
      return true;
    }
    const isHeld = wave.paused || wave.calledOff || wave.closed || wave.record.told.state === 'stopped';
    const next = isHeld ? undefined : wave.members.find(({ status }) => status === 'planned');
    if (next) {
      feedWave(number, { type: 'started', site: next.site, status: isFree ? 'working' : 'waiting' });
      orderSite(next.site, number, { name: 'begin' }, isFree);
      return true;
    }
    if (!wave.reflush) return false;
    feedWave(number, { type: 'flushing' });
    feed({ type: 'wave', told: wave.record.told });
    feedWave(number, { type: 'flushed', seq: 0 });
    return true;
  };

  const settleSite = (site: string): boolean => {
    const member = members.get(site);
    if (!member) return false;
    const { state, wave } = member;
    if (state.asking) {
      const schedule = sites.find(({ id }) => id === site)?.schedule ?? always;
      const window = nextWindow(schedule, earliestStart(state, now), state.asking.needMs);
      feedSite(site, { type: 'window', key: state.asking.key, answer: window ? { window } : {} });
      return true;
    }
    const key = countKey(state);
    if (key && options.loss) {
      feedSite(site, {
        type: 'counted',
        result: { type: 'answered', key, answer: { loss: options.loss(site) } },
      });
      return true;
    }
    const told = statusReportOf(state);
    const news = reportKey(told);
    if (news === member.told) return false;
    member.told = news;
    if (wave === 0) feed({ type: 'site', told });
    else feedWave(wave, { type: 'site', told });
    return true;
  };

  const settle = (): void => {
    for (let turns = 0; turns < 3_000; turns += 1)
      if (
        !settleRun() &&
        ![...waves].some(([number, wave]) => settleWave(number, wave)) &&
        ![...members.keys()].some(settleSite)
      )
        return;
    throw new Error(`it never settles: ${JSON.stringify(run.record)}`);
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
    did.push({ site, name: action.name, from: current.since, to: now, back });
    const id = 'step' in action ? action.step.id : action.name;
    const verdict =
      scripted === undefined || scripted instanceof Error ? 'passed' : (scripted.verdict ?? 'passed');
    const results = [{ id, verdict, evidence: 'x', tookMs: now - current.since }];
    feedSite(site, { type: 'answered', key: current.key, answer: { results, measured: { stock: '1' } } });
  };

  /** Time of the next event in any workflow, or undefined when idle. */
  const nextInstant = (): number | undefined => {
    const all = [
      nextDeadline(run)?.at,
      ...[...waves.values()].map((wave) => waveDeadline(wave)?.at),
      ...[...members].flatMap(([site, member]) => [siteDeadline(member.state)?.at, endOf(site, member)]),
    ].filter((one) => one !== undefined);
    return all.length === 0 ? undefined : Math.max(now, Math.min(...all));
  };
  const pass = (): void => {
    const due = (instant: number | undefined): boolean => instant !== undefined && instant <= now;
    if (due(nextDeadline(run)?.at)) feed({ type: 'deadline' });
    for (const [number, wave] of waves)
      if (due(waveDeadline(wave)?.at)) feedWave(number, { type: 'deadline' });
    for (const [site, member] of members) {
      if (due(endOf(site, member))) finish(site, member.state);
      if (due(siteDeadline(member.state)?.at)) feedSite(site, { type: 'deadline' });
    }
  };

  /** Ignores sites without a slot, which would look for windows forever. */
  const waitsForPeople = (): boolean =>
    run.record.blockers.length > 0 && [...members.values()].every(({ state }) => state.current === undefined);
  /** Runs until idle or until `until` returns true. */
  const go = (until: () => boolean = () => false): void => {
    for (let turns = 0; turns < 5_000; turns += 1) {
      settle();
      if (until() || waitsForPeople()) return;
      const next = nextInstant();
      if (next === undefined || run.record.outcome !== undefined) return;
      now = next;
      pass();
    }
    throw new Error('it never ends');
  };

  const say = <N extends UpgradeCommandName>(
    name: N,
    body: UpgradeCommandBodies[N],
    actor: Actor = lead,
  ): UpgradeRefusal | undefined => {
    ids += 1;
    const command = {
      id: `c${ids}`,
      name,
      actor,
      receivedAt: now,
      requestId: 'test',
      body,
    } as UpgradeCommand;
    const refusal = refusalOf(run, command);
    if (!refusal) feed({ type: 'command', command });
    return refusal;
  };
  /** Sends a command to a site whose wave has started. */
  const sayTo = <N extends SiteCommandName>(
    site: string,
    name: N,
    body: SiteCommandBodies[N],
  ): SiteRefusal | undefined => {
    startSite(site, members.get(site)?.wave ?? 0, false);
    ids += 1;
    const about = { id: `c${ids}`, name, actor: lead, receivedAt: now, requestId: 'test', body };
    const command = about as SiteCommand;
    const state = members.get(site)?.state;
    const refusal = state && siteRefusalOf(state, command);
    if (!refusal) feedSite(site, { type: 'command', command });
    return refusal;
  };
  /** Sites started from now on use this plan. */
  const replan = (next: UpgradePlan, planHash: string): UpgradeRefusal | undefined => {
    const { planVersion, terms } = run.record;
    const edit = { planHash, planVersion: planVersion + 1, terms, reason: 'the recipe is mended' };
    const refusal = say('replan', edit);
    if (refusal) return refusal;
    plan = next;
    plans.set(planHash, next);
    return undefined;
  };
  return {
    say,
    sayTo,
    replan,
    /** Adds a planned site before its wave starts. */
    enter: (site: string, wave: number): void => startSite(site, wave, false),
    go,
    did,
    outcome,
    feed,
    feedSite,
    state: () => run,
    record: () => run.record,
    now: () => now,
    kinds: () => run.events.map((e) => e.kind),
    siteOf: (site: string) => members.get(site)?.state.record,
    order: (site: string, order: SiteOrder) => feedSite(site, { type: 'order', order }),
  };
};
export type Fleet = ReturnType<typeof playFleet>;

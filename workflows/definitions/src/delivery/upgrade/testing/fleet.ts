/**
 * Drives the upgrade, wave and site reducers on one simulated clock, without a server. Signals are delivered
 * immediately, each site has its own windows, and activity results are scripted.
 */

import { planClock } from '@perennial/domain/contracts/sla/plan';
import { calendars } from '@perennial/domain/contracts/sla/testing/clocks';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type {
  UpgradeCommand,
  UpgradeCommandBodies,
  UpgradeCommandName,
} from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { openUpgrade } from '@perennial/domain/delivery/upgrade/run/open';
import type { UpgradeRefusal } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import type {
  SiteCommand,
  SiteCommandBodies,
  SiteCommandName,
} from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { SiteRefusal } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { paceOf, waveEnd } from '@perennial/domain/delivery/upgrade/waves/schedule';
import { phaseRequest, plannedBy } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import type { Outcome } from '../../../platform/approval/contract.ts';
import { refusalOf as siteRefusalOf } from '../../site-upgrade/allow.ts';
import type { SiteOrder } from '../../site-upgrade/contract.ts';
import { nextDeadline as siteDeadline } from '../../site-upgrade/deadlines.ts';
import { lead, minute } from '../../site-upgrade/testing/play.ts';
import {
  apply as applyWave,
  initialState as beginWave,
  needsSlots,
  nextDeadline as waveDeadline,
} from '../../wave/apply.ts';
import type { WorkflowState as Wave, ReducerEvent as WaveHappening } from '../../wave/state.ts';
import { nextStep } from '../advance.ts';
import { refusalOf } from '../allow.ts';
import { apply, initialState } from '../apply.ts';
import { nextDeadline } from '../deadlines.ts';
import { hasBegun } from '../draft.ts';
import type { ReducerEvent } from '../state.ts';
import { fleetSites } from './fleet-sites.ts';
import { fleetSteps } from './fleet-steps.ts';
import type { Options, World } from './fleet-world.ts';

export const playFleet = (options: Options) => {
  const { plan, at, hours, signs = true } = options;
  const opening = { tenant: 'north', no: 'U-1', plan, planHash: 'a'.repeat(64), hours };
  const author = { id: 'author', name: 'Author' };
  const { record } = openUpgrade({ ...opening, author, workflowId: 'u', requestId: 'test' }, at);
  const run = initialState({ record }, { id: 'u', runId: 'r' });
  const world: World = { now: at, run, plan, plans: new Map([[opening.planHash, plan]]) };
  let ids = 0;
  const waves = new Map<number, Wave>();
  let rehearsed = 0;

  const dispatch = (what: ReducerEvent): void => {
    world.run = apply(world.run, what, world.now);
  };
  const feedWave = (number: number, what: WaveHappening): void => {
    const wave = waves.get(number);
    if (wave) waves.set(number, applyWave(wave, what, world.now));
  };
  const { members, did, feedSite, startSite, orderSite, settleSite, endOf, finish } = fleetSites(
    world,
    options,
    (wave, told) =>
      wave === 0 ? dispatch({ type: 'site', report: told }) : feedWave(wave, { type: 'site', report: told }),
  );
  const { sitesOf, toTime, answerStep } = fleetSteps(world, options, dispatch);

  const outcome = (no: string, state: Outcome['state']): void =>
    dispatch({
      type: 'approval',
      outcome: { no, state, at: world.now, breakGlass: false, mayNotExecute: [] },
    });

  /** Runs all instantaneous work and returns whether there was any. */
  const settleRun = (): boolean => {
    const clock = world.run.record.phases.at(-1);
    if (
      clock?.hours &&
      !clock.due &&
      clock.endedAt === undefined &&
      world.run.record.pausedAt === undefined
    ) {
      const answer = plannedBy([planClock(phaseRequest(clock, world.now), calendars)]);
      const asked = { index: world.run.record.phases.length - 1, pauses: clock.pauses?.length ?? 0 };
      dispatch({ type: 'phase-planned', ...asked, ...answer });
      return true;
    }
    const name = nextStep(world.run);
    if (name && world.run.record.pausedAt === undefined) {
      answerStep(name, new Set(members.keys()));
      return true;
    }
    const [no] = world.run.asking;
    if (no !== undefined) {
      dispatch({ type: 'approval-opened', no });
      if (signs) outcome(no, 'approved');
      return true;
    }
    const [telling] = world.run.tell;
    if (telling) {
      dispatch({ type: 'signal-sent', id: telling.command.id, no: telling.no, gone: false });
      if (telling.command.name === 'begin-execution') outcome(telling.no, 'executing');
      return true;
    }
    const site = world.run.record.terms.rehearsal;
    if (world.run.rehearsal === 'running' && rehearsed !== world.run.epoch) {
      rehearsed = world.run.epoch;
      orderSite(site, 0, { name: 'again' }, true);
      return true;
    }
    if (world.run.record.staging === 'following' && !members.get(site)?.state.record.rehearsed) {
      orderSite(site, 0, { name: 'follow' }, true);
      return true;
    }
    const begun = world.run.record.waves.find((wave) => hasBegun(wave) && !waves.has(wave.number));
    if (begun) {
      const of = sitesOf(begun);
      const input = { tenant: 'north', upgrade: 'U-1', sites: of, parent: { workflowId: 'u' }, wave: begun };
      waves.set(begun.number, beginWave(input, world.now));
      const endsAt = waveEnd(toTime(begun), world.now, paceOf(siteTermsOf(world.plan), 7 * minute));
      dispatch({ type: 'wave-timed', wave: begun.number, endsAt });
      return true;
    }
    const [sending] = world.run.sending;
    if (!sending) return false;
    dispatch({ type: 'sent', id: sending.id });
    const { wave, order } = sending;
    if (wave !== 0) feedWave(wave, { type: 'order', order });
    else if (order.name !== 'go-on' && order.name !== 'close') feedSite(site, { type: 'order', order });
    return true;
  };

  const settleWave = (number: number, wave: Wave): boolean => {
    const isFree = !needsSlots(wave.terms, wave.members.length);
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
    dispatch({ type: 'wave', report: wave.record.told });
    feedWave(number, { type: 'flushed', seq: 0 });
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
    throw new Error(`it never settles: ${JSON.stringify(world.run.record)}`);
  };

  /** Time of the next event in any workflow, or undefined when idle. */
  const nextInstant = (): number | undefined => {
    const all = [
      nextDeadline(world.run)?.at,
      ...[...waves.values()].map((wave) => waveDeadline(wave)?.at),
      ...[...members].flatMap(([site, member]) => [siteDeadline(member.state)?.at, endOf(site, member)]),
    ].filter((one) => one !== undefined);
    return all.length === 0 ? undefined : Math.max(world.now, Math.min(...all));
  };
  const pass = (): void => {
    const due = (instant: number | undefined): boolean => instant !== undefined && instant <= world.now;
    if (due(nextDeadline(world.run)?.at)) dispatch({ type: 'deadline' });
    for (const [number, wave] of waves)
      if (due(waveDeadline(wave)?.at)) feedWave(number, { type: 'deadline' });
    for (const [site, member] of members) {
      if (due(endOf(site, member))) finish(site, member.state);
      if (due(siteDeadline(member.state)?.at)) feedSite(site, { type: 'deadline' });
    }
  };

  /** Ignores sites without a slot, which would look for windows forever. */
  const waitsForPeople = (): boolean =>
    world.run.record.blockers.length > 0 &&
    [...members.values()].every(({ state }) => state.current === undefined);
  /** Runs until idle or until `until` returns true. */
  const go = (until: () => boolean = () => false): void => {
    for (let turns = 0; turns < 5_000; turns += 1) {
      settle();
      if (until() || waitsForPeople()) return;
      const next = nextInstant();
      if (next === undefined || world.run.record.outcome !== undefined) return;
      world.now = next;
      pass();
    }
    throw new Error('it never ends');
  };

  /** Lets time pass while the upgrade waits for people. */
  const idleUntil = (end: number): void => {
    settle();
    for (let next = nextInstant(); next !== undefined && next <= end; next = nextInstant()) {
      world.now = next;
      pass();
      settle();
    }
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
      receivedAt: world.now,
      requestId: 'test',
      body,
    } as UpgradeCommand;
    const refusal = refusalOf(world.run, command);
    if (!refusal) dispatch({ type: 'command', command });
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
    const about = { id: `c${ids}`, name, actor: lead, receivedAt: world.now, requestId: 'test', body };
    const command = about as SiteCommand;
    const state = members.get(site)?.state;
    const refusal = state && siteRefusalOf(state, command);
    if (!refusal) feedSite(site, { type: 'command', command });
    return refusal;
  };
  /** Sites started from now on use this plan. */
  const replan = (next: UpgradePlan, planHash: string): UpgradeRefusal | undefined => {
    const { planVersion, terms } = world.run.record;
    const edit = { planHash, planVersion: planVersion + 1, terms, reason: 'the recipe is mended' };
    const refusal = say('replan', edit);
    if (refusal) return refusal;
    world.plan = next;
    world.plans.set(planHash, next);
    return undefined;
  };
  return {
    say,
    sayTo,
    replan,
    /** Adds a planned site before its wave starts. */
    enter: (site: string, wave: number): void => startSite(site, wave, false),
    go,
    idleUntil,
    did,
    outcome,
    dispatch,
    feedSite,
    state: () => world.run,
    record: () => world.run.record,
    now: () => world.now,
    kinds: () => world.run.events.map((e) => e.kind),
    siteOf: (site: string) => members.get(site)?.state.record,
    order: (site: string, order: SiteOrder) => feedSite(site, { type: 'order', order }),
  };
};
export type Fleet = ReturnType<typeof playFleet>;

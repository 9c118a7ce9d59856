/** The wave's pure reducer: grants concurrency slots, and decides when the wave stops or completes. */
import { noSites, type SiteCounts } from '@perennial/domain/delivery/upgrade/run/rules';
import { type SiteOutcome, siteLabel } from '@perennial/domain/delivery/upgrade/site/rules';
import { english } from '@perennial/messages/plain';
import { type FlushEvent, handleFlush, isFlush } from '../../platform/flow/flush.ts';
import type { SiteOrder } from '../site-upgrade/contract.ts';
import type { WaveOrder, WaveStatusReport } from './contract.ts';
import type { Member, ReducerEvent, WaveInput, WorkflowState } from './state.ts';

/** Interval of progress reports to the upgrade. */
const reportEveryMs = 10_000;

const siteEndStates: readonly string[] = ['done', 'rolled-back', 'skipped', 'failed'] satisfies SiteOutcome[];
export const isOpen = ({ status }: Pick<Member, 'status'>): boolean => !siteEndStates.includes(status);

/** Whether the site counts towards `maxFailed`. */
const hasFailed = ({ status }: Member): boolean =>
  status === 'troubled' || status === 'rolled-back' || status === 'failed';

/** Whether sites must ask the wave before they begin: to limit their concurrency, or because failures may stop it. */
export const needsSlots = ({ parallel, maxFailed }: WaveInput['wave'], sites: number): boolean =>
  sites > Math.min(parallel, maxFailed + 1);

/** Tolerates the failures so far, which the person resuming the wave has seen. */
export const allowFailed = (state: WorkflowState): void => {
  state.allowed = Math.max(state.allowed, state.members.filter(hasFailed).length);
};

const countsOf = (members: readonly Member[]): SiteCounts => {
  const count = (of: SiteOutcome): number => members.filter(({ status }) => status === of).length;
  return {
    'total': members.length,
    'open': members.filter(isOpen).length,
    'done': count('done'),
    'rolled-back': count('rolled-back'),
    'skipped': count('skipped'),
    'failed': count('failed'),
  };
};

export const initialState = ({ wave, sites }: WaveInput, now: number): WorkflowState => ({
  record: {
    seq: 0,
    rev: 0,
    updatedAt: now,
    told: { number: wave.number, state: 'running', sites: noSites },
  },
  events: [],
  flushedSeq: 0,
  reflush: false,
  terms: wave,
  members: sites.map((site) => ({ site, status: 'planned' })),
  sending: [],
  count: 0,
  allowed: wave.maxFailed,
  paused: false,
  calledOff: false,
  closed: false,
  unshown: true,
  shownAt: 0,
});

export const send = (state: WorkflowState, { site }: Member, order: SiteOrder): void => {
  state.count += 1;
  state.sending.push({ id: state.count, site, order });
};

const handleOrder = (state: WorkflowState, order: WaveOrder): void => {
  const open = state.members.filter(isOpen);
  switch (order.name) {
    case 'pause':
    case 'resume':
      state.paused = order.name === 'pause';
      for (const member of open) if (member.status !== 'planned') send(state, member, order);
      return;
    case 'abort':
      state.calledOff = true;
      delete state.isInterrupted;
      for (const member of open) send(state, member, order);
      return;
    case 'rollback':
      if (order.order !== undefined && order.order <= (state.lastRollback ?? -1)) return;
      state.lastRollback = order.order;
      delete state.isInterrupted;
      state.rollback = order;
      delete state.kept;
      for (const member of state.members) delete member.kept;
      return;
    case 'report':
      state.unshown = true;
      state.reflush = true;
      return;
    case 'go-on':
      if (state.isInterrupted && !state.paused)
        for (const member of open) if (member.status !== 'planned') send(state, member, order);
      delete state.isInterrupted;
      allowFailed(state);
      return;
    case 'close':
      state.closed = true;
      return;
  }
};

const handleEvent = (state: WorkflowState, event: Exclude<ReducerEvent, FlushEvent>, now: number): void => {
  const memberOf = (site: string): Member | undefined => state.members.find((m) => m.site === site);
  switch (event.type) {
    case 'site': {
      const { site, siteName, status, reason, blocked, offline, task, postponedTo, kept } = event.report;
      const member = memberOf(site);
      if (!member) return;
      state.count += 1;
      if (!isOpen(member) && isOpen({ status }) && status !== 'troubled') member.isRetried = true;
      Object.assign(member, {
        status,
        blocked,
        offline,
        task,
        postponedTo,
        // Kept only while it is shown, because the state is carried over continue-as-new.
        siteName: postponedTo === undefined && !hasFailed({ site, status }) ? undefined : siteName,
        kept,
        asked: state.count,
        ...(reason === undefined ? {} : { reason }),
      });
      return;
    }
    case 'started': {
      // The site's own report may have arrived first.
      const member = memberOf(event.site);
      if (member?.status === 'planned') member.status = event.status;
      return;
    }
    case 'ended': {
      const member = memberOf(event.site);
      if (!member || !isOpen(member)) return;
      // A workflow started only to handle a command leaves its site planned.
      member.status = event.outcome ?? (event.reason === undefined ? 'planned' : 'failed');
      if (event.reason !== undefined) member.reason = event.reason;
      return;
    }
    case 'sent':
      state.sending = state.sending.filter(({ id }) => id !== event.id);
      return;
    case 'order':
      handleOrder(state, event.order);
      return;
    case 'deadline':
      state.shownAt = now - reportEveryMs;
      return;
  }
};

/** Grants slots in request order, up to the concurrency limit. */
const grantSlots = (state: WorkflowState): void => {
  const { members, terms, rollback } = state;
  const isStopped = stateOf(state) === 'stopped';
  // A site that waits for signatures must not delay the rollbacks that lose nothing.
  const active = members.filter((m) => m.blocked?.needs !== 'signatures');
  let busy = active.filter((m) => m.status === 'working' || m.status === 'troubled').length;
  const next = rollback
    ? members
        .filter((m) => isOpen(m) || m.status === 'done')
        .filter((m) => m.status !== 'troubled' && !m.kept)
    : members
        .filter((m) => m.status === 'asking' && (!isStopped || m.isRetried))
        .sort((a, b) => (a.asked ?? 0) - (b.asked ?? 0));
  for (const member of next) {
    const isBusy = member.status === 'working';
    if (busy >= terms.parallel && !isBusy) continue;
    if (!isBusy) busy += 1;
    member.status = rollback ? 'troubled' : 'working';
    send(state, member, rollback ?? { name: 'go' });
  }
};

const stateOf = ({
  members,
  allowed,
  rollback,
  isBack,
  isInterrupted,
}: WorkflowState): WaveStatusReport['state'] => {
  const isQuiescent = !members.some(isOpen);
  if ((rollback || isBack) && isQuiescent && members.every((m) => m.status !== 'done')) return 'rolled-back';
  if (rollback) return 'running';
  if (members.filter(hasFailed).length > allowed || (isInterrupted && !isQuiescent)) return 'stopped';
  return members.every((m) => !isOpen(m) || m.postponedTo !== undefined) ? 'done' : 'running';
};

/** Ends a rollback once every site has either gone back or kept the new version. */
const endPartialRollback = (state: WorkflowState): void => {
  const left = state.members.filter((member) => isOpen(member) || member.status === 'done');
  if (!state.rollback || left.length === 0 || left.some(({ kept }) => !kept)) return;
  state.kept = { order: state.rollback.order, sites: left.map(({ site }) => site) };
  delete state.rollback;
  allowFailed(state);
};

/** Names are only displayed, and never cause a report of their own. */
const reportKey = (report: WaveStatusReport): string => JSON.stringify({ ...report, stoppedBy: undefined });

const urgentReportKey = ({ state, blocked, kept, postponed }: WaveStatusReport): string =>
  JSON.stringify([state, blocked, kept, postponed]);

const statusReportOf = (state: WorkflowState): WaveStatusReport => {
  const now = stateOf(state);
  const failed = state.members.filter(hasFailed);
  const why = state.isInterrupted
    ? english('upgrade.waveLost')
    : failed.map(({ site, reason = 'failed' }) => `${site}: ${reason}`).join('; ');
  const blocked = state.members.filter(isOpen).flatMap((member) => member.blocked ?? []);
  const offline = state.members.filter(isOpen).flatMap((member) => member.offline ?? []);
  const tasks = state.members.filter(isOpen).flatMap((member) => member.task ?? []);
  const postponed = state.members
    .filter(isOpen)
    .flatMap(({ site, siteName, postponedTo: startsAt }) =>
      startsAt === undefined ? [] : { site, siteName, startsAt },
    );
  return {
    number: state.terms.number,
    state: now,
    sites: countsOf(state.members),
    ...(now === 'stopped' ? { reason: why.slice(0, 300), stoppedBy: failed.map(siteLabel) } : {}),
    ...(blocked.length > 0 && { blocked }),
    ...(offline.length > 0 && { offline }),
    ...(tasks.length > 0 && { tasks }),
    ...(postponed.length > 0 && { postponed }),
    ...(state.kept && { kept: state.kept }),
  };
};

export const nextDeadline = ({
  unshown,
  shownAt,
  reflush,
}: WorkflowState): { at: number; label: string } | undefined =>
  unshown && !reflush ? { at: shownAt + reportEveryMs, label: 'show progress' } : undefined;

export const apply = (before: WorkflowState, event: ReducerEvent, now: number): WorkflowState => {
  if (isFlush(event)) {
    const next = handleFlush(before, event, undefined);
    return event.type === 'flushing' ? { ...next, unshown: false, shownAt: now } : next;
  }
  const state: WorkflowState = JSON.parse(JSON.stringify(before));
  handleEvent(state, event, now);
  if (state.rollback || !(state.paused || state.calledOff)) grantSlots(state);
  endPartialRollback(state);
  const told = statusReportOf(state);
  if (state.rollback && told.state === 'rolled-back') {
    delete state.rollback;
    state.isBack = true;
    allowFailed(state);
  }
  if (reportKey(told) !== reportKey(before.record.told)) state.unshown = true;
  // State changes are reported immediately; counts are throttled.
  if (
    state.unshown &&
    (urgentReportKey(told) !== urgentReportKey(before.record.told) || now >= state.shownAt + reportEveryMs)
  )
    state.reflush = true;
  state.record.told = told;
  return state;
};

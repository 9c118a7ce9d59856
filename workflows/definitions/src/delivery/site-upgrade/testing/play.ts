/** Drives the site reducer without a server, using scripted activity results and simulated time. */

import type { OpenWindow, SiteSchedule } from '@perennial/domain/delivery/freeze/rules';
import { nextWindow } from '@perennial/domain/delivery/freeze/windows';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteCommand, SiteCommandBodies } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { SiteRefusal } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import type { Renewal } from '@perennial/domain/delivery/upgrade/site/renewal/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type SiteTerms, siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aSite, opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import type { Actor } from '@perennial/domain/scope/rules';
import { type Action, attemptOf, nextAction } from '../actions.ts';
import type { Measurement, SiteResult } from '../activities.ts';
import { refusalOf } from '../allow.ts';
import { apply, initialState } from '../apply.ts';
import type { SiteOrder } from '../contract.ts';
import { nextDeadline } from '../deadlines.ts';
import type { ReducerEvent, WorkflowState } from '../state.ts';
import { statusReportOf } from '../status.ts';
import { earliestStart } from '../time.ts';

export const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };
export const minute = 60_000;

/** Open from Monday to Sunday, all day. */
export const always: SiteSchedule = {
  windows: {
    timeZone: 'Asia/Shanghai',
    weekly: [{ days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '00:00', to: '00:00' }],
    extra: [],
  },
  freezes: [],
  calendars: [],
};

export type Verdict = SiteResult['verdict'];
/** An action's result and duration, or an error to fail with. Default: it passes in a minute. */
export type Script = (
  action: Action,
  record: SiteUpgrade,
) => ({ verdict?: Verdict; ms?: number } & Partial<Measurement>) | Error | undefined;

export type Played = {
  name: string;
  attempt: number;
  from: number;
  to: number;
  back: boolean;
  isUnknown?: true;
};

type Options = {
  plan?: UpgradePlan;
  site?: Partial<SiteUpgrade>;
  schedule?: SiteSchedule;
  terms?: Partial<SiteTerms>;
  asks?: boolean;
  renewal?: Renewal;
  at?: number;
  /** Fast mode: uses these precomputed windows and skips the reducer's immutability check. */
  quick?: readonly OpenWindow[];
};

export const play = (options: Options = {}) => {
  const { plan = aPlan({ version: 1 }), site = {}, schedule = always, asks = false, at = opening } = options;
  const terms = { ...siteTermsOf(plan), ...options.terms };
  let now = at;
  let ids = 0;
  let state: WorkflowState = initialState(
    {
      record: aSite(site),
      terms,
      isFree: !asks,
      isResumable: true,
      ...(options.renewal ? { renewal: options.renewal } : {}),
    },
    { id: 'w', runId: 'r' },
    now,
  );
  const did: Played[] = [];
  const dispatch = (what: ReducerEvent): void => {
    const before = options.quick ? '' : JSON.stringify(state);
    const next = apply(state, what, now);
    if (!options.quick && JSON.stringify(state) !== before)
      throw new Error('the reducer changed the old state');
    if (options.quick) {
      // Drops events as a flush would. Fast mode does not read them.
      next.events = [];
      // Windows are fixed, so polling for an earlier one is pointless.
      delete next.askedAt;
    }
    state = next;
  };
  const order = (one: SiteOrder): void => dispatch({ type: 'order', order: one });
  const say = <N extends keyof SiteCommandBodies>(
    name: N,
    body: SiteCommandBodies[N],
    actor: Actor = lead,
  ): SiteRefusal | undefined => {
    ids += 1;
    const command = { id: `c${ids}`, name, actor, receivedAt: now, requestId: 'test', body } as SiteCommand;
    const refusal = refusalOf(state, command);
    if (!refusal) dispatch({ type: 'command', command });
    return refusal;
  };

  const answer = (script: Script): void => {
    const { current, record } = state;
    const action = nextAction(state);
    if (!current || !action) throw new Error('nothing is under way');
    const usualMs = action.does === 'copy' && !terms.expectsCopy ? 0 : minute;
    const scripted = script(action, record);
    const { verdict = 'passed', ms = usualMs, ...more } = scripted instanceof Error ? {} : (scripted ?? {});
    const isCut = current.since + ms > current.endsBy;
    const end = isCut ? current.endsBy : current.since + ms;
    const back = record.rollback !== undefined && record.rollback.endedAt === undefined;
    const isUnknown = scripted instanceof Error || isCut || verdict === 'inconclusive';
    const attempt = attemptOf(state, action);
    did.push({
      name: action.name,
      attempt,
      from: current.since,
      to: end,
      back,
      ...(isUnknown && { isUnknown }),
    });
    wait(end - now);
    if (state.current?.key !== current.key) return;
    if (scripted instanceof Error) {
      dispatch({ type: 'failed', key: current.key, reason: scripted.message });
      return;
    }
    const id = 'step' in action ? action.step.id : action.name;
    const found: Measurement = {
      results: [{ id, verdict: isCut ? 'inconclusive' : verdict, evidence: `${id} said so`, tookMs: ms }],
      measured: { stock: '100' },
      ...more,
    };
    dispatch({ type: 'answered', key: current.key, answer: found });
  };
  /** Advances time, firing each deadline when it is due. */
  const wait = (ms: number): void => {
    const until = now + Math.max(0, ms);
    for (;;) {
      const due = nextDeadline(state);
      if (!due || due.at > until) break;
      now = Math.max(now, due.at);
      dispatch({ type: 'deadline' });
    }
    now = until;
  };
  const release = (verdict: Verdict): void => {
    const { record, release: { key = '' } = {} } = state;
    const results = [{ id: 'release', verdict, evidence: 'release said so', tookMs: 0 }];
    did.push({ name: 'release', attempt: record.attempt, from: now, to: now, back: false });
    dispatch({ type: 'released', result: { type: 'answered', key, answer: { results } } });
  };
  const askWindow = (): void => {
    const { asking, extra, terms: of } = state;
    if (!asking) return;
    const { needMs } = asking;
    const windows = { ...schedule.windows, extra: [...schedule.windows.extra, ...extra] };
    const window = options.quick
      ? options.quick
          .map((one) => ({ ...one, from: Math.max(one.from, now) }))
          .find(({ from, to }) => to - from >= needMs)
      : nextWindow({ ...schedule, windows }, earliestStart(state, now), needMs, { emergency: of.passFreeze });
    dispatch({ type: 'window', key: asking.key, answer: window ? { window } : {} });
  };
  /** Runs until idle, until a person is awaited, or until `until` returns true. */
  const run = (script: Script = () => undefined, until: () => boolean = () => false): void => {
    for (let turns = 0; turns < 20_000; turns += 1) {
      if (until() || state.record.task) return;
      if (state.release) release('passed');
      else if (state.asking) askWindow();
      else if (!asks && statusReportOf(state).status === 'asking') order({ name: 'go' });
      else if (state.current) answer(script);
      else {
        const due = nextDeadline(state);
        if (!due) return;
        wait(Math.max(0, due.at - now));
      }
    }
    throw new Error(`it never settles: ${JSON.stringify(state.record)}`);
  };
  return {
    order,
    say,
    release,
    run,
    wait,
    dispatch,
    did,
    start: (script?: Script, until?: () => boolean): void => {
      order({ name: 'begin' });
      run(script, until);
    },
    state: () => state,
    record: () => state.record,
    now: () => now,
    next: () => nextDeadline(state),
    status: () => statusReportOf(state).status,
    kinds: () => state.events.map((e) => e.kind),
    names: () => did.map((d) => d.name),
  };
};
export type SiteDriver = ReturnType<typeof play>;

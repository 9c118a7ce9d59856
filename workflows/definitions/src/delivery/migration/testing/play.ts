/** Test driver that runs the reducer without a server, with scripted step results and a simulated clock. */

import { planClock } from '@perennial/domain/contracts/sla/plan';
import { calendars } from '@perennial/domain/contracts/sla/testing/clocks';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type {
  MigrationCommand,
  MigrationCommandBodies,
  MigrationCommandName,
} from '@perennial/domain/delivery/migration/run/commands/rules';
import { loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import { openRun } from '@perennial/domain/delivery/migration/run/open';
import type { MigrationRefusal } from '@perennial/domain/delivery/migration/run/refusals/rules';
import type { Blocker, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { runTermsOf } from '@perennial/domain/delivery/migration/run/terms/of-plan';
import { aBarePlan } from '@perennial/domain/delivery/migration/testing/a-bare-plan';
import { phaseRequest, plannedBy } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { KnownHours } from '@perennial/domain/platform/flow/phase-plan/of-plan';
import type { Actor } from '@perennial/domain/scope/rules';
import type { Outcome } from '../../../platform/approval/contract.ts';
import type { StepResult } from '../activities.ts';
import { refusalOf } from '../allow.ts';
import { apply, initialState } from '../apply.ts';
import { nextDeadline } from '../deadlines.ts';
import type { StepName, Work } from '../keys.ts';
import type { ReducerEvent, WorkflowState } from '../state.ts';
import { pendingWork } from '../work.ts';

export const opening = Date.UTC(2026, 10, 2, 1);
export const hash = 'a'.repeat(64);
export const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };

export const aPlan = (over: Partial<Plan> = {}): Plan =>
  aBarePlan({
    approvals: { load: 'change', goNoGo: 'two-of-three', rollbackLate: 'change' },
    cutover: { checklist: [{ id: 'backup', title: 'Backup' }], freezeMs: 3_600_000, countdownMs: 60_000 },
    ...over,
  });

export const anOpening = (
  plan: Plan,
  { tenant = 'north', no = 'M-1', hours }: { tenant?: string; no?: string; hours?: KnownHours } = {},
): MigrationRecord =>
  openRun(
    {
      tenant,
      customer: 'acme',
      no,
      plan,
      planHash: hash,
      author: { id: 'author', name: 'Author' },
      workflowId: `migration/${tenant}/${no}`,
      requestId: 'test',
      ...(hours && { terms: runTermsOf(plan, hours) }),
    },
    opening,
  ).record;

export const twoTables = [
  { name: 'items', wave: 0, rows: 100 },
  { name: 'lots', wave: 1, rows: 500 },
];

export const passed: StepResult = { verdict: 'passed', findings: [] };
const wroteBack: StepResult = { ...passed, counts: { applied: 2, lagMs: 10, caughtUp: 1, carried: 2 } };
/** Step results of a successful run. */
export const well: Partial<Record<StepName, StepResult>> = {
  probe: { ...passed, tables: twoTables },
  applyDelta: { ...passed, counts: { applied: 3, lagMs: 20, caughtUp: 1 } },
  lastDelta: {
    ...passed,
    counts: { applied: 1, lagMs: 0, caughtUp: 1 },
    accounts: [{ name: 'items', read: 101, written: 101, quarantined: 0, merged: 0 }],
  },
  applyReverse: wroteBack,
  closeReverse: wroteBack,
  returnWrites: wroteBack,
};

/** Returns a step's result, or an error to fail it. */
export type Script = (work: Work, record: MigrationRecord) => StepResult | Error | undefined;

/**
 * `hours`: working hours of phases that wait for people. The driver's `plan` then simulates the SLA engine.
 */
export const play = (plan: Plan = aPlan(), hours?: KnownHours) => {
  let now = opening;
  let state: WorkflowState = initialState(
    { record: anOpening(plan, hours ? { hours } : {}) },
    { id: 'migration/north/M-1', runId: 'r1' },
  );
  state.settlesLossFirst = true;
  let ids = 0;
  const asked: string[] = [];
  const dispatch = (what: ReducerEvent): void => {
    const before = JSON.stringify(state);
    const next = apply(state, what, now);
    if (JSON.stringify(state) !== before) throw new Error('the reducer changed the old state');
    state = next;
  };
  const record = (): MigrationRecord => state.record;
  const say = <N extends MigrationCommandName>(
    name: N,
    body: MigrationCommandBodies[N],
    actor: Actor = lead,
  ): MigrationRefusal | undefined => {
    ids += 1;
    const command = {
      id: `c${ids}`,
      name,
      actor,
      receivedAt: now,
      requestId: 'test',
      body,
    } as MigrationCommand;
    const refusal = refusalOf(state, command);
    if (!refusal) dispatch({ type: 'command', command });
    return refusal;
  };
  const outcome = (no: string, approvalState: Outcome['state'], over: Partial<Outcome> = {}): void =>
    dispatch({
      type: 'approval',
      outcome: {
        no,
        state: approvalState,
        at: now,
        breakGlass: false,
        mayNotExecute: ['author', 'qiu'],
        ...over,
      },
    });
  const due = (): Work[] => pendingWork(state, now);
  const answer = (work: Work, script: Script = () => undefined): void => {
    const said = script(work, state.record) ?? well[work.step] ?? passed;
    asked.push(work.table === undefined ? work.step : `${work.step} ${work.table}`);
    dispatch(
      said instanceof Error
        ? { type: 'failed', key: work.key, reason: said.message }
        : { type: 'answered', key: work.key, answer: said },
    );
  };
  /** Completes or fails one of the tables being copied. */
  const copyOne = (fails: (table: string) => string | undefined = () => undefined): boolean => {
    const table = state.record.tables.find((t) => t.state === 'copying');
    if (!table) return false;
    const reason = fails(table.name);
    dispatch({
      type: 'progress',
      progress: {
        load: loadOf(state.record),
        table: table.name,
        attempt: table.attempt,
        state: reason === undefined ? 'copied' : 'parked',
        read: table.rows,
        written: table.rows,
        quarantined: 0,
        merged: 0,
        ...(reason === undefined ? {} : { reason }),
      },
    });
    return true;
  };
  const tellAll = (): void => {
    for (const no of state.asking) dispatch({ type: 'approval-opened', no });
    for (const { no, command } of state.tell) {
      dispatch({ type: 'signal-sent', id: command.id, no, gone: false });
      if (
        command.name === 'begin-execution' &&
        record().approvals.some((a) => a.no === no && a.state === 'approved')
      )
        outcome(no, 'executing');
    }
  };
  /** Runs until no more work is due. Does not wait for timed sync rounds. */
  const settle = (script?: Script, fails?: (table: string) => string | undefined): void => {
    for (let turns = 0; turns < 500; turns += 1) {
      tellAll();
      const [work] = due();
      if (work) answer(work, script);
      else if (!copyOne(fails)) return;
      now += 1_000;
    }
    throw new Error(`it never settles: ${JSON.stringify(due())}`);
  };
  const approve = (gate: string): void => {
    const approval = state.record.approvals.filter((a) => a.gate === gate).at(-1);
    if (!approval) throw new Error(`no approval at ${gate}`);
    outcome(approval.no, 'approved');
  };
  const wait = (ms: number): void => {
    now += ms;
    const next = nextDeadline(state, now);
    if (next && next.at <= now) dispatch({ type: 'deadline' });
  };
  const blocked = (): Blocker[] => state.record.blockers;
  const planPhase = (): number | undefined => {
    const { phases } = state.record;
    const clock = phases.at(-1);
    if (!clock) return undefined;
    const answer = plannedBy([planClock(phaseRequest(clock, now), calendars)]);
    const asked = { index: phases.length - 1, pauses: clock.pauses?.length ?? 0 };
    dispatch({ type: 'phase-planned', ...asked, ...answer });
    return answer.due.dueAt;
  };
  const game = {
    plan: planPhase,
    dispatch,
    say,
    outcome,
    due,
    answer,
    copyOne,
    settle,
    approve,
    wait,
    record,
    asked,
    state: () => state,
    now: () => now,
    next: () => nextDeadline(state, now),
    kinds: () => state.events.map((e) => e.kind),
    blockers: blocked,
    /** Runs up to `until`, granting every approval immediately. */
    through: (
      until: 'approval' | 'go-no-go' | 'cut-over' | 'hypercare' | 'end',
      script?: Script,
      fails?: (table: string) => string | undefined,
    ) => {
      if (record().phases.length === 0) say('start', {});
      settle(script, fails);
      if (until === 'approval') return game;
      if (record().phase === 'approval' && blocked().length === 0) {
        approve('load');
        settle(script, fails);
      }
      if (until === 'go-no-go') return game;
      if (record().phase === 'go-no-go' && blocked().length === 0) {
        approve('go-no-go');
        say('cutover', { checklist: ['backup'] });
        tellAll();
        if (until === 'cut-over') return game;
        wait(60_000);
        settle(script, fails);
      }
      if (until === 'hypercare' || record().phase !== 'hypercare') return game;
      say('finish-hypercare', {});
      settle(script, fails);
      return game;
    },
  };
  return game;
};

import { type ApprovalRecord, approvalStates } from '../../../platform/approval/rules.ts';
import type { ReadEvent } from '../../../platform/audit/rules.ts';
import { iso } from '../../../time/iso.ts';
import { laterWriteStates } from '../back/rules.ts';
import type { Plan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import { reconciliationOf } from '../reconciliation/compose.ts';
import { type MigrationRecord, outcomes } from '../run/rules.ts';
import { termsOf } from '../run/terms/rules.ts';
import { cleanUpOf } from './clean-up.ts';
import { actionsOf, cutoversOf, phasesOf, rehearsalsOf } from './course.ts';
import { mappingOf, plansInForce, reportPlans } from './plans.ts';
import type { Measured, MigrationReport, ReportApproval, ReportIssue, ReportRisk } from './rules.ts';
import { scopeOf } from './scope.ts';
import { isKind, type RunEvent, runEventOf } from './trail.ts';
import { databasesOf, requirementsOf } from './verification.ts';

/** The inputs of a report, from which it can be reproduced at any time. */
export type ReportSources = {
  run: Pick<MigrationRecord, 'no' | 'customer' | 'author' | 'reverse'>;
  /** The run's own stream of the audit trail, whole. */
  events: readonly ReadEvent[];
  /** Every plan that the events name, by its hash. */
  plans: ReadonlyMap<string, Plan>;
  /** Approvals of gates, risks and waived rows, with their original signatures. */
  approvals: readonly ApprovalRecord[];
  measured: readonly Measured[];
  issues: readonly ReportIssue[];
};

const withdraws = isKind('plan-edited', 'abort-called');

/** Numbers of the approvals that let rows be left out. */
export const waiversIn = (measured: readonly Measured[]): Set<string> =>
  new Set(measured.flatMap(({ held = [] }) => held.flatMap(({ approval }) => approval ?? [])));

/** Derived from the run's events only; later changes to the approval do not affect the report. */
const stateOf = (events: readonly RunEvent[], no: string): ReportApproval['state'] => {
  const told = events.filter(({ text }) => text('approval') === no);
  if (told.some(isKind('risk-accepted'))) return 'approved';
  if (told.some(isKind('approval-carried-over'))) return 'executing';
  const said = told.findLast(isKind('approval-decided'))?.text('outcome');
  const state = approvalStates.find((one) => one === said) ?? 'pending';
  const at = told[0]?.at ?? 0;
  const isOpen = state === 'pending' || state === 'approved';
  return isOpen && events.some((event) => withdraws(event) && event.at > at) ? 'withdrawn' : state;
};

const approvalOf = (record: ApprovalRecord, state: ReportApproval['state']): ReportApproval => ({
  no: record.no,
  gate: record.gate,
  state,
  policy: record.policy.id,
  ...(record.policy.preset && { preset: record.policy.preset }),
  record: record.record.hash,
  signatures: record.signatures.map(
    ({ by, onBehalfOf, role, meaning, verdict, reason, authentication, at, void: gone }) => ({
      by,
      ...(onBehalfOf ? { onBehalfOf } : {}),
      role,
      meaning,
      verdict,
      ...(reason === undefined ? {} : { reason }),
      authentication,
      at: iso(at),
      ...(gone ? { void: gone.why } : {}),
    }),
  ),
});

const risksOf = (events: readonly RunEvent[], approvals: readonly ApprovalRecord[]): ReportRisk[] =>
  events.filter(isKind('risk-accepted')).map(({ at, text }) => {
    const finding = text('finding') ?? '';
    const table = text('table');
    const approval = text('approval') ?? '';
    const found = events.findLast(
      (one) =>
        one.kind === 'blocked' &&
        one.at <= at &&
        one.text('finding') === finding &&
        one.text('table') === table,
    );
    const signed = approvals.find(({ no }) => no === approval)?.signatures ?? [];
    return {
      finding,
      ...(table === undefined ? {} : { table }),
      evidence: found?.reason ?? '',
      approval,
      at: iso(at),
      signedBy: signed
        .filter((one) => one.void === undefined && one.verdict === 'approve')
        .map(({ by }) => by),
    };
  });

/** By table once the run has ended; until then, the workflow's running totals. */
const laterWritesOf = ({ run, measured }: ReportSources): Pick<MigrationReport, 'laterWrites'> => {
  const counted = measured.find(({ part }) => part === 'later-writes')?.later;
  if (counted) return { laterWrites: counted };
  const { reverse } = run;
  if (!reverse) return {};
  const sums = laterWriteStates.map((state) => ({ state, rows: reverse[state] }));
  return { laterWrites: sums.filter(({ rows }) => rows > 0) };
};

/** @throws Error where the trail does not begin with the run's opening, or names a plan that is not there. */
export const composeReport = (sources: ReportSources, now: number): MigrationReport => {
  const { run, approvals, measured, issues } = sources;
  const events = sources.events.map(runEventOf);
  const inForce = plansInForce(events, sources.plans);
  const plan = inForce.at(-1)?.plan;
  if (!plan) throw new Error(`the trail of ${run.no} does not begin with its opening`);
  const end = events.find(isKind(...outcomes));
  const outcome = outcomes.find((one) => one === end?.kind);
  const until = end?.at ?? now;
  const reason = events
    .filter((one) => !one.text('skipped'))
    .findLast(isKind('abort-called', 'rollback-called'))?.reason;
  const sourceFiles = isFileSource(plan.source) && measured.findLast(({ part }) => part === 'files')?.files;
  const replaced = measured.findLast(({ part, load }) => part === 'replaced' && load === 'load')?.replaced;
  const cleanUp = cleanUpOf(events);
  const databases = databasesOf(measured, plan);
  const risks = risksOf(events, approvals);
  const scope = scopeOf(plan, measured);
  const reconciliation = reconciliationOf(plan, measured);
  const waivers = waiversIn(measured);
  return {
    v: 1,
    no: run.no,
    title: plan.name,
    customer: run.customer,
    site: plan.site,
    author: run.author,
    state: outcome ?? 'interim',
    asOf: iso(until),
    ...(reason === undefined ? {} : { reason }),
    ...(cleanUp && { cleanUp }),
    ...(sourceFiles && { sourceFiles }),
    ...(plan.replaces && { replaces: { no: plan.replaces, tables: replaced ?? [] } }),
    requirements: requirementsOf(plan, databases.verification, risks),
    plans: reportPlans(events, inForce),
    mapping: mappingOf(plan),
    ...(scope && { scope }),
    rehearsals: rehearsalsOf(events),
    approvals: approvals.map((one) =>
      approvalOf(one, waivers.has(one.no) ? 'approved' : stateOf(events, one.no)),
    ),
    ...databases,
    ...(reconciliation && { reconciliation }),
    risks,
    cutovers: cutoversOf(events),
    ...laterWritesOf(sources),
    phases: phasesOf(events, until, (phase, at) => {
      const { plan: then } = inForce.findLast(({ since }) => since <= at) ?? { plan };
      return termsOf(then).plannedMs[phase];
    }),
    deeds: actionsOf(events),
    issues: [...issues],
  };
};

/** A health check's job: one site per step, then the signature, then the report to the customer. */

import { policies } from '@perennial/domain/platform/approval/policies';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Decision, followGate } from '@perennial/feature-kit/gate/follow';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import type { ProbingDeps } from '../../capacity/actions/collect.ts';
import { healthCheckMessages } from '../messages.ts';
import { reportText } from '../rules/report.ts';
import { countOutcomes, type HealthCheck, healthCheckSubject } from '../rules.ts';
import { healthCheckSummary } from '../summary.ts';
import { endPassedItems, measureFinishedTunings } from './actions.ts';
import { checkSite } from './check-site.ts';
import { reportDeliveries } from './deliveries.ts';
import { drawOf } from './open.ts';

export type HealthCheckDeps = ProbingDeps & { consoleUrl: string };

const approvalOf = (check: HealthCheck, openedAt: number): ApprovalDraft => {
  const { tenant, customer, no, customerName, results } = check;
  const hash = textHash(reportText(check));
  const words = { no, customer: customerName, ...countOutcomes(results) };
  return {
    tenant,
    customer,
    subject: { type: healthCheckSubject, id: no },
    gate: 'report',
    openedAt,
    title: `${customerName} · ${no}`.slice(-200),
    statement: {
      'zh-CN': healthCheckMessages('zh-CN')('statement', words),
      'en': healthCheckMessages('en')('statement', words),
    },
    summary: healthCheckSummary(check),
    record: { type: 'health-check', id: no, version: 1, hash },
    policy: { ...policies.engineer, seats: [{ role: check.reviewer ?? 'engineer', count: 1 }] },
    author: { id: systemActor.id, name: 'Perennial' },
  };
};

const finish = async (
  { store }: HealthCheckDeps,
  scope: Scope,
  check: HealthCheck,
  { no: approval, record: { hash } }: ApprovalRecord,
): Promise<void> => {
  await store.healthChecks.update(
    scope,
    check.no,
    (old) =>
      old.state === 'running'
        ? {
            record: { ...old, state: 'awaitingSignature', hash, approval },
            action: 'finished',
            changes: [{ path: '/hash', old: null, new: hash }],
          }
        : undefined,
    (session) => store.draws.settle(session, drawOf(check), true),
  );
};

const applyDecision = async (
  deps: HealthCheckDeps,
  scope: Scope,
  check: HealthCheck,
  { approval, isApproved, signature: signed }: Decision,
): Promise<void> => {
  const { store } = deps;
  if (!signed) return;
  const { id, by, at, reason, role } = signed;
  const signature = { id, name: by.name, at, reason, role, preset: approval.policy.preset };
  const deliveries = isApproved ? await reportDeliveries(deps, scope, { ...check, signature }) : [];
  await store.healthChecks.update(
    scope,
    check.no,
    (old) => {
      if (old.state !== 'awaitingSignature') return undefined;
      return isApproved
        ? { record: { ...old, state: 'sent', signature, sentTo: old.customer }, action: 'sent', deliveries }
        : { record: { ...old, state: 'rejected', signature }, action: 'rejected' };
    },
    (session) => store.draws.settle(session, drawOf(check), isApproved),
  );
};

const followSignature = (deps: HealthCheckDeps, scope: Scope, check: HealthCheck): Promise<void> =>
  followGate(deps, scope, {
    approvalNo: check.approval,
    draft: () => approvalOf(check, deps.now()),
    currentHash: () => textHash(reportText(check)),
    onRequested: (approval) => finish(deps, scope, check, approval),
    onDecided: (decision) => applyDecision(deps, scope, check, decision),
  });

export const stepHealthCheck = async (deps: HealthCheckDeps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  await store.jobs.setDue('health-check', job, now() + 600_000);
  const check = await store.healthChecks.get(scope, job.id);
  if (!check) return jobDone;
  if (check.state === 'awaitingSignature') await followSignature(deps, scope, check);
  if (check.state !== 'running') {
    await measureFinishedTunings(deps, scope, check);
    return jobDone;
  }
  const done = check.results.length;
  const site = check.sites[done];
  if (site === undefined) {
    await followSignature(deps, scope, check);
    return jobDone;
  }
  const result = await checkSite(deps, scope, check, site);
  await endPassedItems(deps, scope, check.no, result);
  await store.healthChecks.update(scope, check.no, (old) =>
    old.results.length === done
      ? { record: { ...old, results: [...old.results, result] }, action: 'site-checked' }
      : undefined,
  );
  return { status: `Checked ${done + 1} of ${check.sites.length} sites`, waitMs: 0 };
};

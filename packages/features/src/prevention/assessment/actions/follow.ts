/** An assessment's job: requests the signature, then delivers the report or returns it to its author. */

import { policies } from '@perennial/domain/platform/approval/policies';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Decision, followGate } from '@perennial/feature-kit/gate/follow';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import { assessmentMessages } from '../messages.ts';
import { assessmentText } from '../rules/report.ts';
import { type Assessment, assessmentSubject } from '../rules.ts';
import { assessmentSummary } from '../summary.ts';
import { openActions } from './decide.ts';
import { drawOf } from './draft.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

/** Perennial is its author, so that the assessor can sign their own report. */
export const approvalOf = (assessment: Assessment, openedAt: number): ApprovalDraft => {
  const { tenant, customer, no, version, siteName, findings, hash = '' } = assessment;
  const words = { no, site: siteName, n: findings.length };
  return {
    tenant,
    customer,
    subject: { type: assessmentSubject, id: no },
    gate: 'report',
    openedAt,
    title: `${siteName} · ${no}`.slice(-200),
    statement: {
      'zh-CN': assessmentMessages('zh-CN')('statement', words),
      'en': assessmentMessages('en')('statement', words),
    },
    summary: assessmentSummary(assessment),
    record: { type: 'assessment', id: no, version, hash },
    policy: policies.engineer,
    author: { id: systemActor.id, name: 'Perennial' },
  };
};

const deliveriesOf = async (
  { store, now, consoleUrl }: Deps,
  scope: Scope,
  of: Assessment,
): Promise<Delivery[]> => {
  const { tenant, customer, no, kind, siteName: site, summary, findings } = of;
  return notify({
    id: `assessment/${tenant}/${no}`,
    tenant,
    customer,
    event: 'assessment',
    about: no,
    now: now(),
    to: await ownersOf(store, scope, customer),
    text: ({ locale }) => {
      const t = assessmentMessages(locale);
      const list = findings
        .map(({ risk, title }, i) => `${i + 1}. ${t(`risk.${risk}`)} · ${title}`)
        .join('\n');
      return {
        subject: t('mail.subject', { kind: t(`kind.${kind}`), no, site }),
        text: [summary, list, t('mail.link', { url: `${consoleUrl}/assessments/${no}` })]
          .filter(Boolean)
          .join('\n\n'),
      };
    },
  });
};

/** Delivers it if its approval is signed, and returns it as a draft if that was rejected. */
const applyDecision = async (
  deps: Deps,
  scope: Scope,
  assessment: Assessment,
  { approval, isApproved, signature: signed }: Decision,
): Promise<void> => {
  const { store } = deps;
  const signature =
    isApproved && signed
      ? { id: signed.id, name: signed.by.name, at: signed.at, preset: approval.policy.preset }
      : undefined;
  const deliveries = signature ? await deliveriesOf(deps, scope, assessment) : [];
  await store.assessments.update(
    scope,
    assessment.no,
    (old) => {
      if (old.state !== 'awaitingSignature' || old.approval !== approval.no) return undefined;
      return signature
        ? {
            record: { ...old, state: 'delivered', signature, sentTo: old.customer },
            action: 'delivered',
            deliveries,
          }
        : {
            record: { ...old, state: 'draft', hash: undefined, rejection: signed?.reason ?? approval.state },
            action: 'rejected',
          };
    },
    async (session) => signature && store.draws.settle(session, drawOf(assessment), true),
  );
};

export const followAssessment = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  await store.jobs.setDue('assessment', job, now() + 3_600_000);
  const assessment = await store.assessments.get(scope, job.id);
  if (assessment?.state === 'delivered') await openActions(deps, scope, assessment);
  if (assessment?.state !== 'awaitingSignature') return jobDone;
  await followGate(deps, scope, {
    approvalNo: assessment.approval,
    draft: () => approvalOf(assessment, now()),
    currentHash: () => textHash(assessmentText(assessment)),
    onRequested: async ({ no: approval }) => {
      await store.assessments.update(scope, job.id, (old) =>
        old.hash === assessment.hash && old.approval === undefined
          ? { record: { ...old, approval }, action: 'signature-requested' }
          : undefined,
      );
    },
    onDecided: (decision) => applyDecision(deps, scope, assessment, decision),
  });
  return jobDone;
};

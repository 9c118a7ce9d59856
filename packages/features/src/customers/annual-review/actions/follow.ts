/** An annual review's job: asks for the signatures of the report, and acts on them. */

import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import { policies } from '@perennial/domain/platform/approval/policies';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { decidingSignature, followGate } from '@perennial/feature-kit/gate/follow';
import type { Locale } from '@perennial/messages/translate';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { annualMessages, annualWords } from '../messages.ts';
import { soleOfferOf } from '../queries/sole-offer.ts';
import { type AnnualReview, annualReviewSubject, reportOf, type Signer } from '../rules.ts';
import { reviewSummary } from '../summary.ts';
import { offerOption } from './decide.ts';
import { deliveriesOf } from './notify.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

export const approvalOf = (review: AnnualReview, titles?: Titles): Omit<ApprovalDraft, 'openedAt'> => {
  const { tenant, customer, no, hash } = review;
  const report = reportOf(review);
  const textIn = (locale: Locale): string =>
    annualMessages(locale)('statement.report', {
      no,
      hash: hash.slice(0, 12),
      ...annualWords(report, locale),
    });
  return {
    tenant,
    customer,
    gate: 'report',
    subject: { type: annualReviewSubject, id: no },
    title: `${annualWords(report, 'zh-CN').customer} · ${no}`.slice(-200),
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: reviewSummary(no, report, titles, review.hasNoOffer),
    record: { type: 'annual-review', id: no, version: 1, hash },
    policy: policies.document,
    author: { id: systemActor.id, name: 'Perennial' },
  };
};

const signersOf = ({ signatures, policy: { preset } }: ApprovalRecord): Signer[] =>
  signatures
    .filter((one) => one.void === undefined)
    .map(({ id, by, role, at, authentication }) => ({
      id,
      name: by.name,
      role,
      at,
      authentication,
      ...(preset && { preset }),
    }));

/** Where agreements are confirmed, the owner alone confirms the report: submitting it was the vendor's part. */
const draftOf = async ({ store, now }: Deps, scope: Scope, review: AnnualReview): Promise<ApprovalDraft> => {
  const titles = await store.quarterlyReports.titles(scope, reportOf(review));
  const draft = { ...approvalOf(review, titles), openedAt: now() };
  const isConfirmed = (await store.approvals.completeDraft(draft)).policy.confirmable;
  return isConfirmed ? { ...draft, policy: policies.customer } : draft;
};

const changesOf = async (
  { store }: Deps,
  scope: Scope,
  review: AnnualReview,
  approval: ApprovalRecord,
): Promise<Partial<AnnualReview>> => {
  const [report, signers, { contract, no }] = [reportOf(review), signersOf(approval), review];
  if (approval.state !== 'approved')
    return { state: 'returned', remark: decidingSignature(approval)?.reason };
  // An open action with the same text is returned, so a repeat adds none.
  for (const { what, owner, dueOn } of report.corrects ? [] : report.plan)
    await store.improvements.create(scope, {
      contract,
      customer: review.customer,
      what,
      owner,
      dueOn,
      because: no,
      state: 'open',
      openedBy: scope.actor.id,
      openedAt: approval.approvedAt ?? review.openedAt,
    });
  return { state: 'signed', signers };
};

/** Takes the outcome of the report's approval. The owner is asked to confirm `option` next. Safe to repeat. */
export const applyOutcome = async (
  deps: Deps,
  scope: Scope,
  review: AnnualReview,
  approval: ApprovalRecord,
  { deliveries = [], option }: { deliveries?: Delivery[]; option?: number | undefined } = {},
): Promise<AnnualReview | undefined> => {
  const changed = await changesOf(deps, scope, review, approval);
  const chosen: Partial<AnnualReview> = option ? { state: 'accepting', choice: { option } } : {};
  return deps.store.annualReviews.update(scope, review.no, (old) =>
    old.rev === review.rev
      ? {
          record: { ...old, ...changed, ...chosen },
          action: String(changed.state),
          reason: changed.remark,
          deliveries,
        }
      : undefined,
  );
};

/** A choice without a renewal is a sole option, or one whose signature an earlier release has requested. */
const followChoice = async (deps: Deps, scope: Scope, review: AnnualReview): Promise<void> => {
  const { tenant, choice } = review;
  if (choice?.renewal) await deps.store.jobs.setDue('renewal', { tenant, id: choice.renewal }, 0);
  else if (choice) await offerOption(deps, scope, review, choice.option, choice.approval);
};

export const followAnnualReview = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  await store.jobs.setDue('annual-review', job, now() + 6 * 3_600_000);
  const review = await store.annualReviews.get(scope, job.id);
  if (review?.state === 'accepting') await followChoice(deps, scope, review);
  if (review?.state !== 'awaitingSignature') return jobDone;
  await followGate(deps, scope, {
    approvalNo: review.approval,
    draft: () => draftOf(deps, scope, review),
    onRequested: ({ no: approval }) =>
      store.annualReviews.update(scope, job.id, (old) =>
        old.rev === review.rev ? { record: { ...old, approval }, action: 'signature-requested' } : undefined,
      ),
    onDecided: async ({ approval }) => {
      const option = await soleOfferOf(store, scope, review, approval);
      const deliveries = await deliveriesOf(deps, scope, review, approval, option !== undefined);
      const saved = await applyOutcome(deps, scope, review, approval, { deliveries, option });
      if (saved?.state === 'accepting') await followChoice(deps, scope, saved);
      return saved;
    },
  });
  return jobDone;
};

/** An annual review's job: asks for the signatures of the report and of the renewal, and acts on them. */

import { policies } from '@perennial/domain/approval/policies';
import type { ApprovalRecord } from '@perennial/domain/approval/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/background/rules';
import { textHash } from '@perennial/domain/hash/text';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Titles } from '@perennial/domain/work-done/rules';
import { decidingSignature, followGate } from '@perennial/feature-kit/gate/follow';
import type { Locale } from '@perennial/messages/translate';
import type { ApprovalDraft, Delivery } from '@perennial/store/ports';
import type { UseCaseDeps } from '../../deps.ts';
import { prepareContract } from '../../renewal/actions/next-contract.ts';
import { nextContractOf } from '../../renewal/queries/next.ts';
import { annualMessages, annualWords } from '../messages.ts';
import { isAmendedSince } from '../queries/amended.ts';
import { soleOfferOf } from '../queries/sole-offer.ts';
import { hasUnearnedRise } from '../queries/unearned.ts';
import { draftContract } from '../rules/renewal.ts';
import { type AnnualReview, annualReviewSubject, reportOf, type Signer } from '../rules.ts';
import { type RenewalWarnings, renewalSummary, reviewSummary } from '../summary.ts';
import { deliveriesOf } from './notify.ts';
import { sourceOf } from './submit.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'> & { consoleUrl: string };

/** The approval that the review waits for. A renewal's hash covers the report and the option. */
export const approvalOf = (
  review: AnnualReview,
  warnings: RenewalWarnings = {},
  titles?: Titles,
): Omit<ApprovalDraft, 'openedAt'> => {
  const { tenant, customer, no, hash } = review;
  const [report, choice] = [reportOf(review), review.state === 'accepting' ? review.choice : undefined];
  const gate = choice ? 'renewal' : 'report';
  const textIn = (locale: Locale): string =>
    annualMessages(locale)(`statement.${gate}`, {
      no,
      hash: hash.slice(0, 12),
      ...annualWords(report, locale, choice?.option),
    });
  return {
    tenant,
    customer,
    gate,
    subject: { type: annualReviewSubject, id: no },
    title: `${annualWords(report, 'zh-CN').customer} · ${no}`.slice(-200),
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: choice
      ? renewalSummary(no, report, choice.option, warnings)
      : reviewSummary(no, report, titles, review.hasNoOffer),
    record: {
      type: 'annual-review',
      id: no,
      version: choice?.round ?? 1,
      hash: choice ? textHash(`${hash}/${choice.option}/${choice.round}`) : hash,
    },
    policy: choice ? { ...policies.customer, meaning: 'accepted' } : policies.document,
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
  const warnings = {
    isAmended: await isAmendedSince(store, scope, review),
    isUnearned: await hasUnearnedRise(store, scope, review),
  };
  const titles = await store.quarterlyReports.titles(scope, reportOf(review));
  const draft = { ...approvalOf(review, warnings, titles), openedAt: now() };
  const isConfirmed =
    draft.gate === 'report' && (await store.approvals.completeDraft(draft)).policy.confirmable;
  return isConfirmed ? { ...draft, policy: policies.customer } : draft;
};

/** An amendment within a longer term stays a draft, and so does a contract that somebody has entered meanwhile. */
const createsContract = async (
  store: Deps['store'],
  scope: Scope,
  review: AnnualReview,
  id: string,
): Promise<boolean> => {
  const contract = review.input.autoApply && (await store.contracts.get(scope, review.contract));
  if (!contract || (await store.contracts.get(scope, id))) return false;
  return (await nextContractOf(store, scope, contract)) === undefined;
};

const changesOf = async (
  { store }: Deps,
  scope: Scope,
  review: AnnualReview,
  approval: ApprovalRecord,
): Promise<Partial<AnnualReview>> => {
  const [report, signers, { contract, no, choice }] = [reportOf(review), signersOf(approval), review];
  if (approval.state !== 'approved')
    return {
      state: review.state === 'accepting' ? 'signed' : 'returned',
      remark: decidingSignature(approval)?.reason,
    };
  const option = choice && report.renewal.options[choice.option - 1];
  if (option) {
    const { file: draft } = draftContract(await sourceOf(store, scope, report), report, option);
    return {
      state: 'accepted',
      draft,
      next: (await createsContract(store, scope, review, String(draft.id))) ? String(draft.id) : undefined,
      decidedAt: approval.approvedAt,
      choice: { ...choice, signer: signers[0] },
    };
  }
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

/** Takes the outcome of the approval that the review waits for. The owner is asked to confirm `option` next. Safe to repeat. */
export const applyOutcome = async (
  deps: Deps,
  scope: Scope,
  review: AnnualReview,
  approval: ApprovalRecord,
  { deliveries = [], option }: { deliveries?: Delivery[]; option?: number | undefined } = {},
): Promise<AnnualReview | undefined> => {
  const changed = await changesOf(deps, scope, review, approval);
  const chosen: Partial<AnnualReview> = option ? { state: 'accepting', choice: { option, round: 1 } } : {};
  return deps.store.annualReviews.update(
    scope,
    review.no,
    (old) =>
      old.rev === review.rev
        ? {
            record: { ...old, ...changed, ...chosen },
            action: approval.state === 'approved' ? String(changed.state) : 'returned',
            reason: changed.remark,
            deliveries,
          }
        : undefined,
    changed.next ? await prepareContract(deps.store, scope, changed.draft) : undefined,
  );
};

export const followAnnualReview = async (deps: Deps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  await store.jobs.setDue('annual-review', job, now() + 6 * 3_600_000);
  const review = await store.annualReviews.get(scope, job.id);
  if (review?.state !== 'awaitingSignature' && review?.state !== 'accepting') return jobDone;
  const choice = review.state === 'accepting' ? review.choice : undefined;
  await followGate(deps, scope, {
    approvalNo: (choice ?? review).approval,
    draft: () => draftOf(deps, scope, review),
    onRequested: ({ no: approval }) => {
      const changed = choice ? { choice: { ...choice, approval } } : { approval };
      return store.annualReviews.update(scope, job.id, (old) =>
        old.rev === review.rev
          ? { record: { ...old, ...changed }, action: 'signature-requested' }
          : undefined,
      );
    },
    onDecided: async ({ approval }) => {
      const option = await soleOfferOf(store, scope, review, approval);
      const deliveries = await deliveriesOf(deps, scope, review, approval, option !== undefined);
      return applyOutcome(deps, scope, review, approval, { deliveries, option });
    },
  });
  return jobDone;
};

/** Takes a submitted revision through its two signatures, and stores that it has taken effect. */

import { policies } from '@perennial/domain/platform/approval/policies';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { followGate } from '@perennial/feature-kit/gate/follow';
import type { Locale } from '@perennial/messages/translate';
import type { ApprovalDraft } from '@perennial/store/platform/approval/port';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { trainingMessages } from '../../training/messages.ts';
import { textOf } from '../queries/content.ts';
import { asOf, giveBack, withSubmission } from '../rules/steps.ts';
import {
  type ControlledDocument,
  latestOf,
  revisionSubject,
  type Submission,
  signerRoles,
} from '../rules.ts';
import { revisionSummary } from '../summary.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;
type Document = ControlledDocument;

/** The next signature that the submission needs. It has no customer, so that no customer sees an unapproved revision. */
export const approvalDraft = (
  document: Document,
  submission: Submission,
  name: string,
  now: number,
): ApprovalDraft => {
  const { tenant, no, recalls } = document;
  const { number, content, authors } = latestOf(document);
  const { review, hash, by } = submission;
  const stage = review ? 'approval' : 'review';
  const words = { no, revision: number, title: oneLine(content.title), hash: content.sha256 };
  const textIn = (locale: Locale): string => trainingMessages(locale)(`statement.${stage}`, words);
  return {
    tenant,
    customer: '',
    subject: { type: revisionSubject, id: no },
    openedAt: now,
    gate: recalls === 0 ? stage : `${stage}-${recalls + 1}`,
    title: oneLine(`${no} · ${content.title}`, 200),
    statement: { 'zh-CN': textIn('zh-CN'), 'en': textIn('en') },
    summary: revisionSummary(document, stage),
    record: { type: 'document', id: no, version: number, hash },
    author: { id: by, name },
    policy: {
      ...policies.document,
      id: `document-${stage}`,
      meaning: review ? 'approved' : 'reviewed',
      seats: [{ role: review ? submission.approver : submission.reviewer, count: 1 }],
      barred: [...authors, ...(review ? [review.by] : [])],
    },
  };
};

type Signers = Pick<Submission, 'reviewer' | 'approver'>;

/** A small team's substitutes are chosen for both stages together, so that the review does not use up the approver. */
export const signersOf = async (
  { store }: Deps,
  { tenant, actor }: Scope,
  document: Document,
  { reviewer, approver }: Signers,
): Promise<Signers> => {
  const check = await store.approvals.signerCheck(tenant);
  const seats = [reviewer, approver].map((role) => ({ role, count: 1 }));
  const { policy } = check({ ...policies.document, seats, barred: latestOf(document).authors }, actor.id);
  const roles = policy.seats.flatMap(({ role }) => signerRoles.filter((one) => one === role));
  return { reviewer: roles[0] ?? reviewer, approver: roles.at(-1) ?? approver };
};

const nextOf = async (deps: Deps, scope: Scope, old: Document): Promise<Edit<Document> | undefined> => {
  const { store, now } = deps;
  const revision = latestOf(old);
  const { state, submission, number } = revision;
  if (state !== 'in-review' || !submission) return undefined;
  const noted = (action: string) => ({
    action,
    changes: [{ path: `/revisions/${number}`, old: null, new: action }],
  });
  if (submission.approval) {
    const record = asOf(old, now());
    return record === old ? undefined : { record, ...noted('effective') };
  }
  return followGate<Edit<Document>>(deps, scope, {
    approvalNo: submission.waitsFor,
    draft: async () => approvalDraft(old, submission, await nameOf(store, scope, submission.by), now()),
    key: ({ gate }) => `${old.no}/${submission.round}/${gate}`,
    onRequested: async ({ no }) => ({
      record: withSubmission(old, { waitsFor: no }),
      action: 'signature-requested',
    }),
    onDecided: async ({ approval, isApproved, signature }) => {
      if (!isApproved || !signature) {
        const { by = scope.actor, at = now(), reason } = signature ?? {};
        const draftText = await textOf(store, scope, old, revision);
        const record = { ...giveBack(old, { by: by.id, at, note: reason }), draftText };
        return { record, ...noted('returned'), ...(reason && { reason }) };
      }
      const signoff = {
        by: signature.by.id,
        name: signature.by.name,
        at: signature.at,
        approval: approval.no,
      };
      const signed = submission.review ? { approval: signoff } : { review: signoff };
      return {
        record: withSubmission(old, { ...signed, waitsFor: undefined }),
        ...noted(submission.review ? 'approved' : 'reviewed'),
      };
    },
  });
};

/** Safe to repeat at any time. Returns the document as it is afterwards. */
export const followDocument = async (deps: Deps, caller: Scope, document: Document): Promise<Document> => {
  const scope = vendorOf(caller);
  const edit = await nextOf(deps, scope, document);
  if (!edit) return document;
  const saved = await deps.store.documents.update(scope, document.no, (old) =>
    old.rev === document.rev ? edit : undefined,
  );
  return saved ? followDocument(deps, scope, saved) : document;
};

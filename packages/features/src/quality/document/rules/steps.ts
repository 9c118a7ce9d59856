/** How a controlled document changes. Its revisions take the steps of the revision model. */

import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { RevisionStep, Stamp } from '@perennial/domain/platform/revision/rules';
import { edit, takeStep } from '@perennial/domain/platform/revision/steps';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { dayAt, startOfDay } from '@perennial/domain/time/china';
import { dateAfter } from '@perennial/domain/time/duration';
import { msg } from '@perennial/messages/message';
import {
  type ControlledDocument,
  type DocumentContent,
  type DocumentRevision,
  type DocumentSettings,
  effectiveOf,
  latestOf,
  maxRevisions,
  revisedOf,
  type Submission,
} from '../rules.ts';

type Document = ControlledDocument;

const withRevision = (old: Document, number: number, fields: Partial<DocumentRevision>): Document => ({
  ...old,
  revisions: old.revisions.map((one) => (one.number === number ? { ...one, ...fields } : one)),
});

export const withSubmission = (old: Document, fields: Partial<Submission>): Document => {
  const { number, submission } = latestOf(old);
  return withRevision(old, number, { submission: submission && { ...submission, ...fields } });
};

const step = (
  old: Document,
  name: RevisionStep,
  stamp: Stamp,
  fields: Partial<DocumentRevision> = {},
): Document => {
  const { latest, retired } = takeStep(revisedOf(old), name, stamp);
  const next = withRevision(old, latest.number, { ...latest, ...fields });
  if (!retired) return next;
  return withRevision(next, retired.number, {
    state: retired.state,
    retiredAt: stamp.at,
    keepUntil: dateAfter(dayAt(stamp.at), { years: old.keepYears }),
    withdrawal: name === 'withdraw' ? stamp : undefined,
  });
};

const requireNotPast = ({ effectiveOn }: DocumentContent, now: number): void => {
  if (effectiveOn !== undefined && effectiveOn < dayAt(now))
    throw invalidField('/effectiveOn', 'past', msg('document.effectiveInPast', { date: effectiveOn }));
};

export const firstRevision = (content: DocumentContent, stamp: Stamp): DocumentRevision => {
  requireNotPast(content, stamp.at);
  return { ...edit(undefined, content, stamp).latest, authors: [stamp.by] };
};

/** Edits the draft, or starts the next revision. */
export const editDraft = (
  old: Document,
  content: DocumentContent,
  draftText: string | undefined,
  stamp: Stamp,
): Document => {
  const { no } = old;
  const { state, number, authors } = latestOf(old);
  if (state === 'in-review')
    throw new DomainError('revision.illegalStep', msg('document.submitted', { no, number }));
  requireNotPast(content, stamp.at);
  const { latest } = edit(revisedOf(old), content, stamp);
  if (latest.number > maxRevisions)
    throw new DomainError('revision.illegalStep', msg('document.tooManyRevisions', { max: maxRevisions }));
  const revision = { ...latest, authors: [...new Set([...(state === 'draft' ? authors : []), stamp.by])] };
  return { ...old, draftText, revisions: [...old.revisions.slice(0, latest.number - 1), revision] };
};

/** `sha256` is that of the stored text or file. */
export const submit = (
  old: Document,
  sha256: string,
  roles: Pick<Submission, 'reviewer' | 'approver'>,
  stamp: Stamp,
): Document => {
  const { number, content: draft, authors } = latestOf(old);
  const content = { ...draft, sha256 };
  const round = old.rounds + 1;
  const hash = textHash(canonicalText({ no: old.no, revision: number, content }));
  const next = step(old, 'submit', stamp, {
    content,
    authors: [...new Set([...authors, stamp.by])],
    submission: { ...stamp, ...roles, round, hash },
  });
  requireNotPast(content, stamp.at);
  return { ...next, rounds: round, draftText: undefined };
};

/** Makes the submitted revision a draft again. Its signatures no longer count. */
export const giveBack = (old: Document, stamp: Stamp): Document =>
  step(old, 'return', stamp, { submission: undefined });

/** The open approval is withdrawn by a job, which may run later, so the next one needs another gate. */
const abandoning = (old: Document): Document =>
  latestOf(old).submission?.waitsFor === undefined ? old : { ...old, recalls: old.recalls + 1 };

export const recall = (old: Document, stamp: Stamp): Document => giveBack(abandoning(old), stamp);

export const discard = (old: Document, stamp: Stamp): Document =>
  step(abandoning(old), 'discard', stamp, { submission: undefined });

export const withdraw = (old: Document, stamp: Stamp): Document => ({
  ...step(old, 'withdraw', stamp),
  reviewOn: undefined,
});

const reviewedAt = ({ reviewMonths: months }: Document, at: number) => ({
  reviewOn: dateAfter(dayAt(at), { months }),
});

/**
 * Puts the approved revision into effect if its time has come. Every reader applies this, so the instant does not
 * depend on when the background job stores it. A revision never takes effect before it is approved.
 */
export const asOf = (old: Document, now: number): Document => {
  const { state, submission, content } = latestOf(old);
  if (state !== 'in-review' || !submission?.approval) return old;
  const { by, at: approvedAt } = submission.approval;
  const at = Math.max(approvedAt, content.effectiveOn === undefined ? 0 : startOfDay(content.effectiveOn));
  return at > now
    ? old
    : { ...step(old, 'publish', { by, at }, { effectiveAt: at }), ...reviewedAt(old, at) };
};

/** A new interval counts from the last review. */
export const withSettings = (
  old: Document,
  given: { [K in keyof DocumentSettings]?: DocumentSettings[K] | undefined },
): Document => {
  const next: Document = Object.assign({ ...old }, given);
  const effectiveAt = effectiveOf(old)?.effectiveAt;
  return effectiveAt === undefined
    ? next
    : { ...next, ...reviewedAt(next, Math.max(effectiveAt, old.reviews.at(-1)?.at ?? 0)) };
};

/** A periodic review that finds no change necessary. */
export const review = (old: Document, causes: string[], stamp: Stamp): Document => {
  const revision = effectiveOf(old)?.number;
  if (revision === undefined)
    throw new DomainError('revision.illegalStep', msg('document.notEffective', { no: old.no }));
  return { ...old, ...reviewedAt(old, stamp.at), reviews: [...old.reviews, { ...stamp, revision, causes }] };
};

export const destroy = (old: Document, number: number, stamp: Stamp): Document => {
  const { no } = old;
  const revision = old.revisions[number - 1];
  if (!revision) throw notFound(msg('document.noRevision', { no, number }));
  const { keepUntil: date, destruction } = revision;
  if (date === undefined || destruction)
    throw new DomainError('revision.illegalStep', msg('document.notRetired', { no, number }));
  if (dayAt(stamp.at) <= date)
    throw new DomainError('revision.illegalStep', msg('document.mustBeKept', { number, date }));
  return withRevision(old, number, { destruction: stamp });
};

/** The steps of an article: those of its revisions, and confirming that the published one is still right. */

import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { Temporal } from 'temporal-polyfill';
import { DomainError, invalidField } from '../../errors.ts';
import type { Revision, Stamp } from '../../platform/revision/rules.ts';
import { takeStep } from '../../platform/revision/steps.ts';
import { dateAt } from '../../time/dates.ts';
import type { Article, ArticleContent } from './rules.ts';
import type { ArticleStep } from './schema.ts';

export type ArticleChange = { article: Article; retired?: Revision<ArticleContent> | undefined };

export const todayAt = (now: number): string => dateAt(defaultTimeZone, now);

/** @throws DomainError `revision.conflict` if the article has changed since the caller read it. */
export const requireRev = ({ no, rev }: Pick<Article, 'no' | 'rev'>, read: number): void => {
  if (rev !== read) throw new DomainError('revision.conflict', msg('revision.conflict', { no }));
};

const nextReview = (given: string | undefined, now: number): string => {
  const today = todayAt(now);
  if (given !== undefined && given <= today)
    throw invalidField('/reviewOn', 'past', msg('article.reviewInPast'));
  return given ?? Temporal.PlainDate.from(today).add({ years: 1 }).toString();
};

export const takeArticleStep = (
  old: Article,
  step: ArticleStep,
  stamp: Stamp,
  reviewOn?: string,
): ArticleChange => {
  const checked = (next: string | undefined) => ({ reviewOn: next, releases: [], remindedAt: undefined });
  if (step === 'confirm') {
    if (!old.published)
      throw new DomainError('revision.illegalStep', msg('article.notPublished', { no: old.no }));
    return { article: { ...old, ...checked(nextReview(reviewOn, stamp.at)) } };
  }
  const { retired, ...revised } = takeStep(old, step, stamp);
  const article = {
    ...old,
    ...revised,
    ...(step === 'publish' && checked(nextReview(reviewOn, stamp.at))),
    ...(step === 'withdraw' && checked(undefined)),
  };
  return { article, retired };
};

/** An article as its reader may see it. */
import { type Article, currentOf, needsReview, stateOf } from '@perennial/domain/desk/article/rules';
import { todayAt } from '@perennial/domain/desk/article/steps';
import { notFound } from '@perennial/domain/errors';
import { allowedSteps, isPending } from '@perennial/domain/platform/revision/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { ViewOf } from '@perennial/service-kit/response';
import type { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findingsOf } from './findings.ts';
import type { articleSchema, summarySchema } from './responses.ts';

export const tag = 'Knowledge base';

/** @throws DomainError `notFound`, also for an article that the scope may not read. */
export const findArticle = async (store: Store, scope: Scope, no: string): Promise<Article> => {
  const article = await store.articles.get(scope, no);
  if (!article) throw notFound(msg('article.notFound', { no }));
  return article;
};

export const summaryOf = (
  article: Article,
  scope: Scope,
  votes: ReadonlyMap<string, number>,
  now: number,
): z.output<typeof summarySchema> => {
  const { no, latest, published, updatedAt, owner, reviewOn, releases } = article;
  const pending = isPending(latest.state) ? latest.state : undefined;
  const { source } = (latest.state === 'discarded' ? (published ?? latest) : latest).content;
  return {
    ...currentOf(article).content,
    no,
    source: scope.customer === undefined ? source : undefined,
    state: stateOf(article),
    solved: votes.get(no) ?? 0,
    publishedAt: published?.reviewed?.at,
    ...(scope.customer === undefined && {
      updatedAt,
      owner,
      pending,
      reviewOn,
      releases,
      needsReview: needsReview(article, todayAt(now)),
    }),
  };
};

export const showArticle = async (
  { store, now }: IntakeDeps,
  scope: Scope,
  article: Article,
): Promise<ViewOf<typeof articleSchema>> => {
  const summary = summaryOf(article, scope, await store.articles.votes(scope, [article.no]), now());
  const { body } = currentOf(article).content;
  if (scope.customer !== undefined) return { ...summary, body };
  const findings = isPending(article.latest.state) ? await findingsOf(store, scope, article) : [];
  return {
    ...summary,
    body,
    editorial: { ...article, allowed: allowedSteps(article), findings },
  };
};

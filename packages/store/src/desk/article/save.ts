/** Stores a new version of an article with its revisions, its search document and its audit event. */
import {
  type Article,
  currentOf,
  isPublic,
  plainTextOf,
  stateOf,
} from '@perennial/domain/desk/article/rules';
import type { ArticleChange } from '@perennial/domain/desk/article/steps';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import type { Session } from '../../core/transaction.ts';
import { changesOf } from '../../customers/register/changes-of.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { putArticleDocument, removeArticleDocument } from '../../platform/search/queue.ts';

export type ArticleWrite = ArticleChange & { action: string; reason?: string | undefined };

/** The audit trail has a text's hash. The text itself is in its revision. */
const audited = ({ latest, published, reviewOn, releases }: Article): object => ({
  latest: { number: latest.number, state: latest.state, hash: hashOf(latest.content) },
  published: published?.number,
  reviewOn,
  releases,
});

/** Staff also find an article that is not published yet, so that nobody writes it twice. */
const index = ({ rows }: StoreContext, session: Session, article: Article): Promise<void> => {
  if (stateOf(article) === 'withdrawn') return removeArticleDocument(rows, session, article);
  const { title, body } = currentOf(article).content;
  const visibility = isPublic(article) ? 'public' : 'internal';
  return putArticleDocument(rows, session, { ...article, title, text: plainTextOf(body), visibility });
};

export const saveArticle = async (
  context: StoreContext,
  session: Session,
  scope: Scope,
  old: Article | undefined,
  { retired, action, reason, ...write }: ArticleWrite,
): Promise<Article> => {
  const { rows, now } = context;
  const article = { ...write.article, rev: (old?.rev ?? 0) + 1, updatedAt: now() };
  const { tenant, no, rev, latest } = article;
  const options = { session, upsert: true };
  await rows.articles.updateOne({ _id: `${tenant}/${no}` }, { $set: { tenant, article } }, options);
  for (const revision of retired ? [retired, latest] : [latest])
    await rows.revisions.replaceOne(
      { _id: `${tenant}/${no}/${revision.number}` },
      { tenant, no, revision },
      options,
    );
  await index(context, session, article);
  const record = audited(article);
  const changes = changesOf(old && audited(old), record);
  const event = {
    type: 'article',
    id: no,
    action: `article.${action}`,
    at: now(),
    rev,
    record,
    changes,
    reason,
  };
  await appendAudit(rows, session, [entryOf(scope, event)]);
  return article;
};

/** Flags the published articles of the modules that a release changes. */
export const flagArticles = async (
  context: StoreContext,
  session: Session,
  scope: Scope,
  release: string,
  modules: readonly string[],
): Promise<void> => {
  const filter = { 'tenant': scope.tenant, 'article.published.content.modules': { $in: modules } };
  for (const { article: old } of await context.rows.articles.find(filter, { session }).toArray()) {
    const article = { ...old, releases: [...old.releases, release], remindedAt: undefined };
    await saveArticle(context, session, scope, old, { article, action: 'flagged' });
  }
};

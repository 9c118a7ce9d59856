import type { Article, ArticleContent } from '@perennial/domain/desk/article/rules';
import type { ArticleQuery } from '@perennial/domain/desk/article/schema';
import { todayAt } from '@perennial/domain/desk/article/steps';
import { DomainError } from '@perennial/domain/errors';
import type { Revision } from '@perennial/domain/platform/revision/rules';
import { edit } from '@perennial/domain/platform/revision/steps';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { Page } from '../../core/page.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import { addLesson } from '../../platform/search/lessons.ts';
import { queueForIndex } from '../../platform/search/queue.ts';
import { numberAllocator } from '../ticket/number.ts';
import { listArticles, readable } from './list.ts';
import type { ArticleRows } from './row.ts';
import { type ArticleWrite, saveArticle } from './save.ts';

type NewArticle = {
  content: ArticleContent;
  ticket?: string | undefined;
  request?: ArticleRows['articles']['request'];
};

export const articleRepository = (context: StoreContext) => {
  const { rows, transact, now } = context;
  const nextNumber = numberAllocator(context, 'article');
  const one = (scope: Scope, no: string): object => ({ _id: `${scope.tenant}/${no}`, ...readable(scope) });
  return {
    /** Returns undefined for an article that the scope may not read. It includes its draft, which is not for customers. */
    get: async (scope: Scope, no: string): Promise<Article | undefined> =>
      (await rows.articles.findOne(one(scope, no)))?.article,
    /** The articles lack their bodies. */
    list: (scope: Scope, query: ArticleQuery): Promise<Page<Article>> => listArticles(context, scope, query),
    /** Repeating a request returns the first article. @throws DomainError `idempotency.conflict` */
    async create(scope: Scope, { content, ticket, request }: NewArticle): Promise<Article> {
      const { tenant, actor } = scope;
      const no = `K-${await nextNumber(tenant)}`;
      return transact(async (session) => {
        const first = request && (await rows.articles.findOne({ 'request.key': request.key }, { session }));
        if (first && first.request?.bodyHash !== request.bodyHash)
          throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
        if (first) return first.article;
        const revised = edit(undefined, content, { by: actor.id, at: now() });
        const article = {
          ...revised,
          tenant,
          no,
          rev: 1,
          owner: actor.id,
          ticket,
          releases: [],
          updatedAt: now(),
        };
        const saved = await saveArticle(context, session, scope, undefined, { article, action: 'created' });
        if (request)
          await rows.articles.updateOne({ _id: `${tenant}/${no}` }, { $set: { request } }, { session });
        return saved;
      });
    },
    /** Stores the result of `change` in one transaction. `change` may run several times. */
    update: (
      scope: Scope,
      no: string,
      change: (old: Article) => ArticleWrite & { deliveries?: Delivery[] },
    ): Promise<Article | undefined> =>
      transact(async (session) => {
        const old = (await rows.articles.findOne(one(scope, no), { session }))?.article;
        if (!old) return undefined;
        const { deliveries = [], ...write } = change(old);
        await queueDeliveries(rows, session, deliveries);
        return saveArticle(context, session, scope, old, write);
      }),
    /** Newest first. */
    async revisions({ tenant }: Scope, no: string): Promise<Revision<ArticleContent>[]> {
      const found = await rows.revisions.find({ tenant, no }).sort({ 'revision.number': -1 }).toArray();
      return found.map(({ revision }) => revision);
    },
    /** Counts once for each person and ticket. */
    vote: (scope: Scope, no: string, ticket: string | undefined): Promise<void> =>
      transact(async (session) => {
        const { tenant, actor } = scope;
        const id = `${no}/${actor.id}/${ticket ?? ''}`;
        const _id = `${tenant}/${id}`;
        if (await rows.articleVotes.findOne({ _id }, { session })) return;
        await rows.articleVotes.insertOne({ _id, tenant, no }, { session });
        // A customer could otherwise choose the words by which everybody finds the article.
        if (ticket !== undefined && scope.customer === undefined) {
          await addLesson(rows, { tenant, article: no, ticket }, session);
          await queueForIndex(rows, session, [{ tenant, kind: 'article', no }]);
        }
        const event = {
          type: 'article-vote',
          id,
          action: 'article.solved',
          at: now(),
          record: { no, ticket },
        };
        await appendAudit(rows, session, [entryOf(scope, event)]);
      }),
    /** By article number. */
    async votes({ tenant }: Scope, numbers: readonly string[]): Promise<Map<string, number>> {
      const counts = rows.articleVotes.aggregate<{ _id: string; count: number }>([
        { $match: { tenant, no: { $in: numbers } } },
        { $group: { _id: '$no', count: { $sum: 1 } } },
      ]);
      return new Map((await counts.toArray()).map(({ _id, count }) => [_id, count]));
    },
    /** Of every tenant: those that need a review, and whose owner was not reminded after `remindedBefore`. */
    async toRemindOf(remindedBefore: number): Promise<Article[]> {
      const found = rows.articles.find({
        '$or': [
          { 'article.reviewOn': { $lte: todayAt(now()) } },
          { 'article.releases.0': { $exists: true } },
        ],
        'article.remindedAt': { $not: { $gt: remindedBefore } },
      });
      return (await found.toArray()).map(({ article }) => article);
    },
    /** Leaves `rev` as it is, so that a reminder does not interrupt an editor. */
    reminded: ({ tenant, no, rev }: Article, deliveries: Delivery[]): Promise<void> =>
      transact(async (session) => {
        const unchanged = { '_id': `${tenant}/${no}`, 'article.rev': rev };
        const { matchedCount } = await rows.articles.updateOne(
          unchanged,
          { $set: { 'article.remindedAt': now() } },
          { session },
        );
        if (matchedCount > 0) await queueDeliveries(rows, session, deliveries);
      }),
  };
};

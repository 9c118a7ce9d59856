/** Reading articles, their revisions and their images. */
import { currentOf, imagesOf, imageTypes } from '@perennial/domain/desk/article/rules';
import { articleQuery, articleVote } from '@perennial/domain/desk/article/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { list, page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findTicket } from '../../ticket/api/index.ts';
import { articleSchema, revisionSchema, summarySchema } from './responses.ts';
import { findArticle, showArticle, summaryOf, tag } from './view.ts';

export const readRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  route(app, {
    method: 'get',
    path: '/v1/articles',
    permission: 'article.read',
    summary: 'List articles, most recently changed first',
    description:
      'An article that names no module, role or version matches all of them. Customers get only public, published articles.',
    tag,
    query: articleQuery,
    response: page(summarySchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const found = await store.articles.list(scope, readQuery());
      const votes = await store.articles.votes(
        scope,
        found.items.map(({ no }) => no),
      );
      const items = found.items.map((one) => summaryOf(one, scope, votes, now()));
      return respond({ ...found, items });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/articles/:no',
    record: 'article/:no',
    permission: 'article.read',
    summary: 'Get an article',
    description: 'Its text is that of the published revision, or of the latest if none is published.',
    tag,
    response: articleSchema,
    handle: async (c, { respond }) =>
      respond(await showArticle(deps, c.var.scope, await findArticle(store, c.var.scope, c.req.param('no')))),
  });
  route(app, {
    method: 'get',
    path: '/v1/articles/:no/revisions',
    permission: 'article.history',
    summary: 'List an article’s revisions, newest first',
    tag,
    response: list(revisionSchema),
    handle: async (c, { respond }) => {
      const { no } = await findArticle(store, c.var.scope, c.req.param('no'));
      return respond({ items: await store.articles.revisions(c.var.scope, no) });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/articles/:no/images/:sha256',
    permission: 'article.read',
    summary: 'Get an image of an article',
    description: 'Customers get only the images of the published revision.',
    tag,
    response: '*/*',
    handle: async (c) => {
      const { scope } = c.var;
      const { no, sha256 } = c.req.param();
      const article = await findArticle(store, scope, no);
      const revisions =
        scope.customer === undefined ? await store.articles.revisions(scope, no) : [currentOf(article)];
      const isShown = revisions.some(({ content }) => imagesOf(content.body).includes(sha256));
      const file = isShown ? await store.attachments.get(scope, sha256) : undefined;
      if (!file || !imageTypes.includes(file.meta.type)) throw notFound(msg('attachment.notFound'));
      return c.body(new Uint8Array(file.bytes), 200, { 'Content-Type': file.meta.type });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/articles/:no/solved',
    permission: 'article.vote',
    summary: 'Record that an article solved a problem',
    description: 'Counts once for each person and ticket.',
    tag,
    body: articleVote,
    response: articleSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const article = await findArticle(store, scope, c.req.param('no'));
      const { ticket } = await readBody();
      if (!article.published)
        throw new DomainError('revision.illegalStep', msg('article.notPublished', { no: article.no }));
      if (ticket !== undefined) await findTicket(store, scope, ticket);
      await store.articles.vote(scope, article.no, ticket);
      return respond(await showArticle(deps, scope, article));
    },
  });
};

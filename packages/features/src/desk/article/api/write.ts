/** Creating and editing articles. */

import { type ArticleContent, imagesOf, imageTypes } from '@perennial/domain/desk/article/rules';
import { articleCheck, articleEdit, newArticle } from '@perennial/domain/desk/article/schema';
import { requireRev } from '@perennial/domain/desk/article/steps';
import { invalidField } from '@perennial/domain/errors';
import { edit } from '@perennial/domain/platform/revision/steps';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findTicket } from '../../ticket/api/index.ts';
import { checkText } from './findings.ts';
import { requireModules } from './modules.ts';
import { articleSchema, detailSchema } from './responses.ts';
import { findArticle, showArticle, tag } from './view.ts';

/** `before` was checked when it was stored. */
const checkReferences = async (
  store: Store,
  scope: Scope,
  { modules, body }: ArticleContent,
  before = '',
): Promise<void> => {
  await requireModules(store, scope, modules);
  for (const sha256 of imagesOf(body).filter((one) => !imagesOf(before).includes(one))) {
    const type = (await store.attachments.get(scope, sha256))?.meta.type ?? '';
    if (!imageTypes.includes(type))
      throw invalidField('/body', 'image', msg('article.notAnImage', { sha256 }));
  }
};

export const writeRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const shared = { method: 'post', permission: 'article.write', tag } as const;
  route(app, {
    ...shared,
    path: '/v1/articles',
    summary: 'Draft an article',
    body: newArticle,
    keyed: true,
    response: articleSchema,
    statuses: { 201: 'The article' },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const { ticket, ...content } = body;
      await checkReferences(store, scope, content);
      if (ticket !== undefined) await findTicket(store, scope, ticket);
      const key = idempotencyKey(c);
      const request =
        key === undefined
          ? undefined
          : { key: bodyHash([scope.tenant, scope.actor.id, key]), bodyHash: bodyHash(body) };
      return respond(
        await showArticle(deps, scope, await store.articles.create(scope, { content, ticket, request })),
        201,
      );
    },
  });
  route(app, {
    ...shared,
    path: '/v1/articles/:no/edit',
    record: 'article/:no',
    summary: 'Edit an article',
    description:
      'Replaces its unpublished revision, or starts a new one. Readers keep the published revision.',
    body: articleEdit,
    response: articleSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const found = await findArticle(store, scope, c.req.param('no'));
      const { rev, summary, ...content } = await readBody();
      await checkReferences(store, scope, content, found.latest.content.body);
      const article = await store.articles.update(scope, found.no, (old) => {
        requireRev(old, rev);
        const imported = old.latest.content.source;
        const source = content.source ?? (imported && { ...imported, isEdited: true as const });
        const revised = edit(
          old,
          { ...content, ...(source && { source }) },
          { by: scope.actor.id, at: now(), note: summary },
        );
        return { article: { ...old, ...revised }, action: 'edited', reason: summary };
      });
      return respond(await showArticle(deps, scope, article ?? found));
    },
  });
  route(app, {
    ...shared,
    path: '/v1/article-checks',
    summary: 'Find personal details in a text',
    description: 'Stores nothing.',
    body: articleCheck,
    response: list(detailSchema),
    handle: async (c, { readBody, respond }) => {
      const { text, ticket } = await readBody();
      return respond({ items: await checkText(store, c.var.scope, text, ticket) });
    },
  });
};

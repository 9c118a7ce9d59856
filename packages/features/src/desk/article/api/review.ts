/** The steps that take an article through its review. */
import { type Article, imagesOf } from '@perennial/domain/desk/article/rules';
import { type ArticleStep, stepBodies } from '@perennial/domain/desk/article/schema';
import { requireRev, takeArticleStep } from '@perennial/domain/desk/article/steps';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Recipient } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { articleMail } from '../actions/notify.ts';
import { findingsOf } from './findings.ts';
import { articleSchema } from './responses.ts';
import { findArticle, showArticle, tag } from './view.ts';

const steps = [
  ['submit', 'submitted', 'article.write', 'Submit the draft for review'],
  [
    'publish',
    'published',
    'article.publish',
    'Publish the revision in review, which somebody else must have written',
  ],
  ['return', 'returned', 'article.publish', 'Return the revision in review to its author'],
  ['discard', 'discarded', 'article.write', 'Discard the unpublished revision'],
  ['withdraw', 'withdrawn', 'article.publish', 'Withdraw the published revision'],
  ['confirm', 'confirmed', 'article.write', 'Confirm that the published revision is still right'],
] as const;

type Body = {
  rev: number;
  reason?: string;
  reviewOn?: string | undefined;
  acceptFindings?: boolean | undefined;
};

const recipientsOf = async (
  store: Store,
  scope: Scope,
  step: ArticleStep,
  { latest }: Article,
): Promise<Recipient[]> => {
  if (step !== 'submit' && step !== 'return') return [];
  const people = await staffOrLeads(store, scope, step === 'return' ? [latest.edited.by] : []);
  return people.filter(({ id }) => id !== scope.actor.id);
};

export const reviewRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  for (const [step, done, permission, summary] of steps)
    route(app, {
      method: 'post',
      path: `/v1/articles/:no/${step}`,
      permission,
      summary,
      tag,
      body: stepBodies[step],
      response: articleSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope } = c.var;
        const found = await findArticle(store, scope, c.req.param('no') ?? '');
        const { rev, reason, reviewOn, acceptFindings }: Body = await readBody();
        requireRev(found, rev);
        const goesPublic = step === 'publish' && found.latest.content.visibility === 'public';
        // A customer's screenshot may show anything, and cannot be checked.
        const screenshots = found.ticket === undefined ? [] : imagesOf(found.latest.content.body);
        const findings = goesPublic ? [...(await findingsOf(store, scope, found)), ...screenshots] : [];
        const to = await recipientsOf(store, scope, step, found);
        const article = await store.articles.update(scope, found.no, (old) => {
          requireRev(old, rev);
          const change = takeArticleStep(
            old,
            step,
            { by: scope.actor.id, at: now(), note: reason },
            reviewOn,
          );
          if (findings.length > 0 && !acceptFindings)
            throw new DomainError(
              'article.personalDetails',
              msg('article.personalDetails', { count: findings.length }),
            );
          const deliveries = articleMail(
            change.article,
            step === 'return' ? 'returned' : 'submitted',
            to,
            now(),
          );
          return {
            ...change,
            action: findings.length > 0 ? 'publishedWithFindings' : done,
            reason,
            deliveries,
          };
        });
        return respond(await showArticle(deps, scope, article ?? found));
      },
    });
};

import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { viewBody, viewSearch } from '../model.ts';
import { emptiedView, type SavedView } from '../records.ts';

const maxViewsPerUser = 50;

const schema = model('SavedView', {
  no: z.string(),
  name: z.string(),
  path: z.string(),
  search: viewSearch,
  shared: z.boolean(),
  mine: z.boolean(),
});

const isTeam = (scope: Scope): boolean => may(scope, 'saved-view.share');

const activeViews = async (
  { savedViews }: Store,
  scope: Scope,
  filter: Partial<SavedView>,
): Promise<SavedView[]> => (await savedViews.list(vendorOf(scope), { ...filter, active: true })).items;

export const viewRoutes: Routes = (app, { store, now }) => {
  const common = { permission: 'session.own', tag: 'Saved views' } as const;
  route(app, {
    ...common,
    method: 'get',
    path: '/v1/saved-views',
    summary: 'List your saved views and those of your team',
    response: list(schema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const owner = scope.actor.id;
      const own = await activeViews(store, scope, { owner, shared: false });
      const team = isTeam(scope) ? await activeViews(store, scope, { shared: true }) : [];
      return respond({ items: [...own, ...team].map((view) => ({ ...view, mine: view.owner === owner })) });
    },
  });
  route(app, {
    ...common,
    method: 'post',
    path: '/v1/saved-views',
    summary: 'Save a view. It replaces your view of the same name',
    body: viewBody,
    response: schema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { customer, actor } = scope;
      const body = await readBody();
      if (body.shared && !isTeam(scope))
        throw new DomainError('auth.forbidden', msg('automation.staffShare'));
      const own = await activeViews(store, scope, { owner: actor.id });
      const same = own.find(({ name }) => name === body.name);
      if (!same && own.length >= maxViewsPerUser)
        throw invalidField('/name', 'tooMany', msg('automation.tooManyViews', { max: maxViewsPerUser }));
      const view = { ...body, customer, owner: actor.id, active: true };
      const replaced =
        same &&
        (await store.savedViews.update(scope, same.no, (old) => ({
          record: { ...old, ...view },
          action: 'changed',
        })));
      const saved = replaced ?? (await store.savedViews.create(scope, { ...view, openedAt: now() }));
      return respond({ ...saved, mine: true });
    },
  });
  route(app, {
    ...common,
    method: 'post',
    path: '/v1/saved-views/:no/delete',
    summary: 'Delete your view. Leads and administrators can delete any shared view',
    response: z.object({ no: z.string() }),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { no, owner, shared } = await findRecord(store.savedViews, scope, c.req.param('no'));
      if (owner !== scope.actor.id) {
        if (!shared) throw notFound(msg('record.notFound', { id: no }));
        if (!may(scope, 'automation.write'))
          throw new DomainError('auth.forbidden', msg('automation.notYourView'));
      }
      await store.savedViews.update(scope, no, (old) =>
        old.active ? { record: emptiedView(old), action: 'deleted' } : undefined,
      );
      return respond({ no });
    },
  });
};

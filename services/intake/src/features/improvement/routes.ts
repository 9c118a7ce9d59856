import { notFound } from '@perennial/domain/errors';
import { improvementBody, improvementChange, improvementQuery } from '@perennial/domain/improvement/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { readBody } from '@perennial/service-kit/body';
import { faultsOf, invalid } from '@perennial/service-kit/problem';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Store } from '@perennial/store/ports';
import { findPerson } from '@perennial/use-cases/people/name-of';
import type { Routes } from '../../deps.ts';
import { improvementSchema } from './responses.ts';
import { improvementView } from './view.ts';

const tag = 'Improvements';

/** @throws DomainError `request.invalid` for a person nobody knows: an action without an owner is not done. */
const requireOwner = async (store: Store, scope: Scope, owner: string): Promise<void> => {
  if (await findPerson(store, scope, owner)) return;
  throw invalid([{ path: '/owner', code: 'unknown', ...msg('person.notFound', { person: owner }) }]);
};

export const improvementRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/improvements',
    permission: 'report.read',
    summary:
      'Improvement actions by their due days; `overdue` says which ones somebody has to be asked about',
    tag,
    query: improvementQuery,
    response: list(improvementSchema),
    handle: async (c) => {
      const asked = improvementQuery.safeParse(c.req.query());
      if (!asked.success) throw invalid(faultsOf(asked.error));
      const found = await store.improvements.list(c.var.scope, asked.data);
      return c.json({ items: found.map((one) => improvementView(one, now())) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/improvements',
    permission: 'improvement.write',
    summary:
      'What is done about a finding, by whom and by which day. Repeated while it is open, it is the same action',
    tag,
    body: improvementBody,
    statuses: { 201: 'The action; each report carries it until it is done' },
    response: improvementSchema,
    handle: async (c) => {
      const { scope } = c.var;
      const body = await readBody(c, improvementBody);
      const contract = await store.contracts.get(scope, body.contract);
      if (!contract) throw notFound(msg('contract.notFound', { contract: body.contract }));
      await requireOwner(store, scope, body.owner);
      const opened = await store.improvements.open(scope, contract.customer, body);
      return c.json(improvementView(opened, now()), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/improvements/:no',
    permission: 'improvement.write',
    summary: 'Done, dropped or open again, or another owner or day; the reason says what came of it',
    tag,
    body: improvementChange,
    response: improvementSchema,
    handle: async (c) => {
      const { scope } = c.var;
      const no = c.req.param('no');
      const gone = () => notFound(msg('improvement.notFound', { no }));
      if (!(await store.improvements.get(scope, no))) throw gone();
      const change = await readBody(c, improvementChange);
      if (change.owner !== undefined) await requireOwner(store, scope, change.owner);
      const changed = await store.improvements.change(scope, no, change);
      if (!changed) throw gone();
      return c.json(improvementView(changed, now()));
    },
  });
};

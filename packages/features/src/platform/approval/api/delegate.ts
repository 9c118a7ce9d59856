import { invalidField } from '@perennial/domain/errors';
import { mayCall } from '@perennial/domain/platform/access/rules';
import { delegateBody } from '@perennial/domain/platform/approval/schema';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findPerson } from '../../people/actions/name-of.ts';
import { giveApproval } from './command.ts';
import { findApproval, requirePerson, tag } from './find.ts';
import { approvalSchema } from './responses.ts';
import { approvalView } from './view.ts';

const findDelegate = async (
  store: Store,
  scope: Scope,
  id: string,
): Promise<{ id: string; name: string }> => {
  const person = await findPerson(store, scope, id);
  if (!person) throw invalidField('/to', 'unknown', msg('person.notFound', { person: id }));
  const [current] = await store.registers.people(vendorOf(scope), { ids: [id] });
  if (!mayCall['approval.sign'].some((role) => current?.roles.includes(role)))
    throw invalidField('/to', 'cannotSign', msg('approval.delegateCannotSign', { name: person.name }));
  return { id, name: person.name };
};

export const delegateRoute: Routes = (app, deps) => {
  const { store, now, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/approvals/:no/delegate',
    permission: 'approval.sign',
    summary: 'Delegate a signing role for a period',
    description: 'The delegate signs on the caller’s behalf and cannot delegate further.',
    tag,
    body: delegateBody,
    keyed: true,
    response: approvalSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const record = await findApproval(store, scope, c.req.param('no'));
      const key = idempotencyKey(c);
      const { to, since, ...body } = await readBody();
      const what = {
        name: 'delegate',
        body: {
          ...body,
          to: await findDelegate(store, scope, to),
          ...(since === undefined ? {} : { since }),
        },
      } as const;
      await giveApproval(deps, scope, record, what, { key, receivedAt });
      return respond(approvalView(await findApproval(store, scope, record.no), scope, urls, now()));
    },
  });
};

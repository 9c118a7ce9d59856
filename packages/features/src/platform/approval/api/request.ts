import { DomainError, invalidField } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import { requestBody } from '@perennial/domain/platform/approval/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { msg } from '@perennial/messages/message';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { nameOf } from '../../people/actions/name-of.ts';
import { requirePerson, tag } from './find.ts';
import { ownCommand } from './own-gate.ts';
import { approvalSchema } from './responses.ts';
import { approvalView } from './view.ts';

type Asked = Pick<z.output<typeof requestBody>, 'subject' | 'gate'>;

const checkGate = (asked: Asked): void => {
  const remedy = ownCommand(asked);
  if (remedy === undefined) return;
  const message = msg('approval.gateReserved', { gate: asked.gate, type: asked.subject.type, remedy });
  throw invalidField('/gate', 'reserved', message);
};

/** A ticket that was refiled is hidden from the wrong customer, whose owner could not open the approval. */
const checkTicket = async (store: Store, scope: Scope, { subject }: Asked): Promise<void> => {
  const no = subject.type === 'ticket' && (await store.tickets.get(scope, subject.id))?.record.refiledAs;
  if (no) throw invalidField('/subject/id', 'refiled', msg('ticket.alreadyRefiled', { no }));
};

export const requestRoute: Routes = (app, { store, now, urls }) => {
  route(app, {
    method: 'post',
    path: '/v1/approvals',
    permission: 'approval.request',
    summary: 'Request approval of a record version',
    description: 'The policy is given by name. The caller becomes the author.',
    tag,
    body: requestBody,
    keyed: true,
    statuses: { 201: 'The approval', 409: 'An approval for this subject and gate is already open' },
    response: approvalSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const key = idempotencyKey(c);
      const body = await readBody();
      checkGate(body);
      await checkTicket(store, scope, body);
      const { policy, window, ...rest } = body;
      if (!(await store.registers.get(scope, 'customers', body.customer))) {
        const message = msg('customer.notFound', { customer: body.customer });
        throw invalidField('/customer', 'unknown', message);
      }
      if (window && window.to <= now()) {
        const message = msg('approval.windowOver');
        throw invalidField('/window/to', 'past', message);
      }
      const { tenant, actor } = scope;
      const asked = await requestSignature(
        { store },
        scope,
        {
          ...rest,
          tenant,
          summary: 'statement',
          policy: policies[policy],
          author: { id: actor.id, name: await nameOf(store, scope, actor.id) },
          openedAt: receivedAt,
          ...(window ? { window } : {}),
        },
        key === undefined ? {} : { idempotency: { key, bodyHash: bodyHash(body) } },
      );
      if (asked.kind === 'conflict')
        throw new DomainError('idempotency.conflict', msg('request.idempotencyKeyReused'));
      if (asked.kind === 'open')
        throw new DomainError('approval.open', msg('approval.inProgress', { no: asked.no }));
      return respond(approvalView(asked.record, scope, urls, now()), 201);
    },
  });
};

import { registers } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { mayEditType } from '@perennial/service-kit/versions';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';

export const versionRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/etag',
    permission: 'session.own',
    summary: 'Get the ETag of a record that you may edit',
    description: 'For records that are read from a list. Get the ETag first, then the list.',
    tag: 'Audit',
    query: z.strictObject({
      record: z.string().max(300).describe('As the edit route’s If-Match names it, such as `channel/mail`'),
    }),
    response: z.object({ etag: z.string() }),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { record } = readQuery();
      const [type = ''] = record.split('/');
      const isAllowed = Object.hasOwn(registers, type)
        ? may(scope, 'register.read') || record === `people/${scope.actor.id}`
        : mayEditType(app, scope, type);
      if (!isAllowed) throw new DomainError('notFound', msg('record.notFound', { id: type }));
      return respond({ etag: await store.audit.etag(scope, record) });
    },
  });
};

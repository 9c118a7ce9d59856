import { rule } from '@perennial/domain/input/rule';
import { narrowedTo } from '@perennial/domain/platform/access/period';
import { isoInstant } from '@perennial/domain/time/schema';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { sealedEventSchema } from './responses.ts';

const question = z
  .strictObject({
    stream: z.string().max(200).optional().describe('One record, such as `ticket/T-1001`'),
    actor: z.string().max(200).optional().describe('The actor’s id'),
    action: z.string().max(200).optional().describe('Such as `ticket.acknowledged`'),
    from: isoInstant.optional().describe('Events at or after this time'),
    to: isoInstant.optional().describe('Events before this time'),
    limit: z.coerce.number().int().min(1).max(500).default(100),
    cursor: z.string().max(200).optional(),
  })
  .refine(({ from, to }) => from === undefined || to === undefined || from < to, {
    path: ['to'],
    ...rule('input.afterFrom', { from: 'from' }),
  });

export const auditEventsRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/audit/events',
    permission: 'audit.read',
    summary: 'List sealed audit events in log order',
    description:
      'Each has its leaf index and hash. `values` holds the texts behind its commitments, except erased ones.',
    tag: 'Audit trail',
    query: question,
    statuses: { 200: 'A page of events' },
    response: page(sealedEventSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { from, to, ...asked } = readQuery();
      return respond(await store.audit.list(scope, { ...asked, ...narrowedTo(scope, { from, to }) }));
    },
  });
};

import { attemptResults, pageChannels, pageEndings } from '@perennial/domain/desk/paging/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { translateFindings } from '@perennial/service-kit/language';
import { codeFields, instant, model, type ViewOf } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import type { Store } from '../../store.ts';
import { findTicket } from '../ticket/api/index.ts';

const pagingSchema = model('Paging', {
  id: z.string(),
  startedAt: instant,
  attempts: z.array(
    z.object({
      at: instant,
      round: z.number(),
      person: z.string(),
      channel: z.enum(pageChannels),
      result: z.enum(attemptResults).describe('`sent`: the provider took it. That is no acknowledgement.'),
      error: z.string().optional(),
      ...codeFields('error'),
    }),
  ),
  nextAt: instant.optional().describe('When the next step is due; absent once it has ended'),
  ended: z.object({ how: z.enum(pageEndings), at: instant, by: z.string() }).optional(),
});

const listSchema = z.object({ items: z.array(pagingSchema) });

const pagingsOf = async (store: Store, scope: Scope, no: string) => {
  const { record } = await findTicket(store, scope, no);
  return store.pagings.list(scope, { kind: 'ticket', id: record.no });
};

const listOf = async (store: Store, scope: Scope, no: string): Promise<ViewOf<typeof listSchema>> => {
  const items = (await pagingsOf(store, scope, no)).map(({ ended, nextAt, ...paging }) => ({
    ...paging,
    ...(ended ? { ended } : { nextAt }),
  }));
  return { items };
};

export const routes: Routes = (app, { store }) => {
  app.use('/v1/tickets/:no/pagings/*', translateFindings);
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/pagings',
    permission: 'paging.read',
    summary: 'List who was paged about a ticket, how and when',
    tag: 'Tickets',
    response: listSchema,
    handle: async (c, { respond }) => respond(await listOf(store, c.var.scope, c.req.param('no'))),
  });
  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/pagings/acknowledge',
    permission: 'command:acknowledge',
    summary: 'Acknowledge a page, which stops the paging',
    description: 'A ticket that is not acknowledged yet is acknowledged too, shortly afterwards.',
    tag: 'Ticket commands',
    response: listSchema,
    handle: async (c, { respond }) => {
      const [{ scope }, no] = [c.var, c.req.param('no')];
      const last = (await pagingsOf(store, scope, no)).at(-1);
      if (!last) throw new DomainError('ticket.illegalTransition', msg('paging.notRunning', { no }));
      await store.pagings.end(scope, last.id);
      return respond(await listOf(store, scope, no));
    },
  });
};

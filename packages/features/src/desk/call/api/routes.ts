/** Calls as agents see them: who is calling, their open tickets, and logging the call. */

import { callStates, remoteNumber, stateOf } from '@perennial/domain/desk/call/rules';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { adoptBody } from '@perennial/domain/desk/inbound/schema';
import { levels, ticketStates } from '@perennial/domain/desk/ticket/rules';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { adoptInbound, adoptionOf, concludeAdoption } from '../../inbound/actions/adopt.ts';
import { receiveInbound } from '../../inbound/actions/receive.ts';
import { ticketStatuses } from '../../inbound/actions/status.ts';
import { inboundSchema, senderSchema } from '../../inbound/api/index.ts';
import { endCallBacks } from './call-backs.ts';
import { draftOf } from './draft.ts';

const tag = 'Calls';
const liveMs = 4 * 3_600_000;

const statusSchema = z.object({
  no: z.string(),
  title: z.string(),
  level: z.enum(levels),
  state: z.enum(ticketStates),
  due: z.object({ clock: z.string(), dueAt: instant }).optional(),
});

const callSchema = model('Call', {
  id: z.string(),
  state: z.enum(callStates),
  direction: z.enum(['in', 'out']),
  number: z.string().describe('The customer’s number; empty if it was withheld'),
  agent: z.string().optional(),
  startedAt: instant,
  answeredAt: instant.optional(),
  endedAt: instant.optional(),
  ticket: z.string().optional().describe('Where it was logged'),
  callers: z
    .array(senderSchema.extend({ tickets: z.array(statusSchema) }))
    .describe('Who has this number, with their customer’s open tickets. A number proves nothing'),
});

const callQuery = z.strictObject({
  live: z.stringbool().default(false).describe('Only calls that are ringing or in progress'),
  limit: z.coerce.number().int().min(1).max(100).default(50),
});

export const callRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  route(app, {
    method: 'get',
    path: '/v1/calls',
    permission: 'inbound.read',
    summary: 'List the latest calls, with the callers’ open tickets',
    tag,
    query: callQuery,
    response: list(callSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { live, limit } = readQuery();
      const calls = await store.calls.list(scope, { since: live ? now() - liveMs : 0, limit });
      const shown = calls
        .map((call) => ({ ...call, state: stateOf(call, now()), number: remoteNumber(call) }))
        .filter(({ state }) => !live || state === 'ringing' || state === 'talking');
      const items = shown.map(async (call) => {
        const { senders } = await store.senders.find(scope.tenant, 'phone', call.number);
        const callers = senders.slice(0, 5).map(async (sender) => ({
          ...sender,
          tickets: await ticketStatuses(store, { ...scope, customer: sender.customer }),
        }));
        // A call-back task may have been adopted in the triage inbox.
        const task =
          call.state === 'missed'
            ? await store.inbound.find(scope.tenant, draftOf(call, 'missed'))
            : undefined;
        return { ticket: task?.ticket, ...call, callers: await Promise.all(callers) };
      });
      return respond({ items: await Promise.all(items) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/calls/:id/log',
    permission: 'inbound.triage',
    summary: 'Open a ticket from a call, or log the call on one',
    description:
      '`text` is required. The SLA counts from when the call began. Logging a missed call ends its call-back task.',
    tag,
    body: adoptBody,
    response: inboundSchema,
    handle: async (c, { readBody, respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const call = await store.calls.get(scope, id);
      if (!call) throw notFound(msg('call.notFound', { id }));
      const body = await readBody();
      if (body.text === undefined) throw invalidField('/text', 'required', msg('input.required'));
      if (call.ticket)
        throw new DomainError('inbound.handled', msg('inbound.handledAs', { no: call.ticket }));
      const draft: InboundDraft = draftOf(call, 'logged');
      const earlier =
        (await store.inbound.find(scope.tenant, draftOf(call, 'missed'))) ??
        (await store.inbound.find(scope.tenant, draft));
      const logNew = async () => {
        const adoption = await adoptionOf(store, scope, draft, body);
        return concludeAdoption(
          store,
          scope,
          await receiveInbound(deps, scope.tenant, { ...draft, adoption }),
          body.remember,
        );
      };
      const message = await (earlier ? adoptInbound(deps, scope, earlier.id, body) : logNew());
      if (message.ticket) await store.calls.logged(call, message.ticket);
      await endCallBacks(store, scope, call);
      return respond(message);
    },
  });
};

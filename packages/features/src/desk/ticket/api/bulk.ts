/** One command for many tickets: those that are listed, or those of a major incident. Each ticket succeeds or fails alone. */

import { bulkBody } from '@perennial/domain/desk/ticket/bulk';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { maxBulkTickets, openStates } from '@perennial/domain/desk/ticket/rules';
import { commandBodies } from '@perennial/domain/desk/ticket/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { localized } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { localeOf } from '@perennial/service-kit/language';
import { messageFields, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { checkShared } from './check-shared.ts';
import { type Posted, postedOf } from './posted.ts';
import { type Prepared, prepare } from './prepare.ts';
import { requireLive, type SendDeps, sendCommands } from './send.ts';

const resultSchema = model('BulkResult', {
  succeeded: z.number(),
  failed: z.number(),
  items: z.array(
    z.object({
      no: z.string(),
      ok: z.boolean(),
      error: z.object({ code: z.string(), message: z.string(), ...messageFields }).optional(),
    }),
  ),
});
type Result = z.infer<typeof resultSchema>;

/** How many workflows get the command at the same time. */
const concurrency = 10;

type Target = { no: string; record?: TicketRecord; archived?: boolean };

/** The same command, if it mentions nobody. */
const withoutMentions = (command: Prepared): Prepared => {
  if (command.name !== 'updates' || !command.body.mentions?.length) return command;
  const { mentions: _, ...body } = command.body;
  return { ...command, body };
};

const sendToAll = async (
  deps: SendDeps,
  c: Context<AppEnv>,
  targets: Target[],
  posted: Posted,
): Promise<Result> => {
  const { scope, receivedAt } = c.var;
  const caller = { scope, receivedAt, key: idempotencyKey(c) };
  const prepared = await prepare(deps.store, scope, posted);
  await checkShared(
    deps.store,
    scope,
    targets.flatMap(({ record }) => record ?? []),
    prepared,
  );
  const send = async (
    { no, record, archived = false }: Target,
    command: Prepared,
  ): Promise<Result['items'][number]> => {
    try {
      if (!record) throw notFound(msg('ticket.notFound', { no }));
      requireLive(archived);
      await sendCommands(deps, caller, record, posted, [command]);
      return { no, ok: true };
    } catch (e) {
      if (!(e instanceof DomainError)) throw e;
      return { no, ok: false, error: { code: e.code, ...localized(e.text, localeOf(c)) } };
    }
  };
  const items: Result['items'] = [];
  const forOthers = withoutMentions(prepared);
  // Only the first ticket that takes the text has its mentions, so that each of those people gets one mail.
  for (const target of forOthers === prepared ? [] : targets) {
    const item = await send(target, prepared);
    items.push(item);
    if (item.ok) break;
  }
  for (let i = items.length; i < targets.length; i += concurrency)
    items.push(...(await Promise.all(targets.slice(i, i + concurrency).map((one) => send(one, forOthers)))));
  const succeeded = items.filter(({ ok }) => ok).length;
  return { succeeded, failed: items.length - succeeded, items };
};

const openTicketsOf = async ({ tickets }: Store, scope: Scope, majorIncident: string): Promise<Target[]> => {
  const found: Target[] = [];
  let cursor: string | undefined;
  do {
    const page = await tickets.list(scope, { majorIncident, state: openStates, limit: 500, cursor });
    found.push(...page.items.map((record) => ({ no: record.no, record })));
    cursor = page.nextCursor;
  } while (cursor !== undefined);
  return found;
};

const shared =
  'The response has a result for each ticket. With an Idempotency-Key, a retry changes only the tickets that failed. ' +
  'A text for several customers is refused if it names one of them or one of the tickets.';

export const bulkRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/tickets/bulk',
    permission: 'ticket.bulk',
    summary: `Give one command to up to ${maxBulkTickets} tickets`,
    description: `\`body\` is the body of \`POST /v1/tickets/{no}/ACTION\`. ${shared}`,
    tag: 'Ticket commands',
    keyed: true,
    body: bulkBody,
    response: resultSchema,
    handle: async (c, { readBody, respond }) => {
      const { tickets, action, body } = await readBody();
      const targets = await Promise.all(
        [...new Set(tickets)].map(async (no) => ({ no, ...(await store.tickets.get(c.var.scope, no)) })),
      );
      return respond(await sendToAll(deps, c, targets, postedOf(action, body)));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/major-incidents/:no/updates',
    permission: 'major-incident.write',
    summary: 'Add a public update or an internal note to every open ticket of a major incident',
    description: shared,
    tag: 'Major incidents',
    keyed: true,
    body: commandBodies.updates,
    response: resultSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const no = c.req.param('no');
      if (!(await store.majorIncidents.get(scope, no)))
        throw notFound(msg('ticket.incidentNotFound', { no }));
      const posted = postedOf('updates', await readBody());
      return respond(await sendToAll(deps, c, await openTicketsOf(store, scope, no), posted));
    },
  });
};

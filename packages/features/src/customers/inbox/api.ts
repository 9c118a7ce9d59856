import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { registerId } from '@perennial/domain/customers/register/id';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { turns } from '@perennial/domain/desk/ticket/turn/rules';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { may, refusalOf } from '@perennial/domain/platform/access/policy';
import { taskActions } from '@perennial/domain/platform/record/task';
import { msg } from '@perennial/messages/message';
import { localeOf } from '@perennial/service-kit/language';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import type { Reading } from '../../hooks.ts';
import { entrySchema } from '../../platform/lookup/model.ts';
import { inboxItems, itemView } from './queries/items.ts';
import { ticketLoad } from './queries/load.ts';
import {
  firstPage,
  inboxViews,
  isDismissible,
  maxItems,
  maxSnoozeDays,
  snoozeEnd,
  urgencies,
} from './rules.ts';

const maxDays = 366;

const query = z.object({
  view: z
    .enum(inboxViews)
    .default('mine')
    .describe('`team` and `open` are for staff. `open` adds what waits for customers or is in progress'),
  customer: registerId.optional(),
  site: registerId.optional(),
  owner: registerId.optional(),
  days: z.coerce
    .number()
    .int()
    .min(0)
    .max(maxDays)
    .default(30)
    .describe('How far ahead periodic work is listed'),
  limit: z.coerce.number().int().min(1).max(maxItems).default(100),
});

const itemSchema = model('InboxItem', {
  ...entrySchema.shape,
  summary: z
    .string()
    .optional()
    .describe('Of an approval that the caller can sign: what it asks for, and the money'),
  turn: z.enum(turns).optional().describe('Of a ticket'),
  lastMessage: z
    .object({
      from: z.enum(['customer', 'staff']),
      by: z.string().optional().describe('The id of its author'),
      name: z.string().optional(),
      text: z.string(),
      at: instant,
    })
    .optional()
    .describe('Of a ticket: the start of its last public message, or of its description'),
  key: z.string(),
  action: z.enum(taskActions),
  urgency: z.enum(urgencies),
  dueAt: instant.optional(),
  dueOn: z.string().optional().describe('Present if the deadline is a whole day'),
  level: z.enum(levels).optional(),
  owner: z.string().optional().describe('Absent: anybody who may do it'),
  isMine: z.boolean().optional(),
  isForCustomer: z.boolean().optional(),
  snoozedUntil: instant.optional(),
});

const loadSchema = z
  .array(z.object({ owner: z.string().optional(), open: z.number(), late: z.number() }))
  .describe('In the view `team`: each person’s unresolved tickets, and how many of them are past a deadline');

const key = z.string().min(1).max(500);

const findItem = async (reading: Reading, wanted: string): Promise<ReturnType<typeof itemView>> => {
  for (const item of await inboxItems(reading, { view: 'mine', days: maxDays }))
    if (item.key === wanted) return itemView(item);
  throw notFound(msg('inbox.itemNotFound'));
};

export const routes: Routes = (app, { store, now }) => {
  const shared = { permission: 'inbox.read', tag: 'Inbox' } as const;
  const readingOf = (c: Context): Reading => ({ store, scope: c.var.scope, locale: localeOf(c), now: now() });
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/inbox',
    summary: 'List the work that waits for the caller or the team, most urgent first',
    query,
    response: list(itemSchema).extend({
      total: z.number(),
      urgent: z.number(),
      snoozed: z.number(),
      load: loadSchema.optional(),
    }),
    handle: async (c, { readQuery, respond }) => {
      const { limit, ...filter } = readQuery();
      if (['team', 'open'].includes(filter.view) && !may(c.var.scope, 'inbox.team'))
        throw new DomainError('auth.forbidden', refusalOf(c.var.scope, 'inbox.team'));
      const page = firstPage(await inboxItems(readingOf(c), filter), filter.view, limit);
      const messages = await store.inboxReads.lastMessages(
        c.var.scope.tenant,
        page.items.map(({ work }) => work),
      );
      const items = page.items.map((item) => ({
        ...itemView(item),
        lastMessage: item.work.kind === 'ticket' ? messages.get(item.work.no) : undefined,
      }));
      const load = filter.view === 'team' ? await ticketLoad(readingOf(c), filter.customer) : undefined;
      return respond({ ...page, items, load });
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/inbox/snooze',
    summary: 'Hide an item from your own inbox for a while',
    description:
      'Its clocks keep running, and it returns before its deadline or when the customer writes. `until: null` ends the snooze.',
    body: closed({ key, until: z.iso.datetime({ offset: true }).nullable() }),
    response: itemSchema,
    handle: async (c, { readBody, respond }) => {
      const body = await readBody();
      const at = now();
      const until = body.until === null ? at : Date.parse(body.until);
      if (until < at || until > at + maxSnoozeDays * dayMs)
        throw invalidField('/until', 'range', msg('inbox.snoozeRange', { days: maxSnoozeDays }));
      const item = await findItem(readingOf(c), body.key);
      await store.inboxMarks.put(c.var.scope, item.key, { at, until });
      return respond({ ...item, snoozedUntil: until > at ? snoozeEnd(at, until, item.dueAt) : undefined });
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/inbox/dismiss',
    summary: 'Mark a mention or an undelivered notification as read',
    body: closed({ key }),
    response: itemSchema,
    handle: async (c, { readBody, respond }) => {
      const item = await findItem(readingOf(c), (await readBody()).key);
      if (!isDismissible(item.kind)) throw invalidField('/key', 'invalid', msg('inbox.onlyMentions'));
      await store.inboxMarks.put(c.var.scope, item.key, { at: now() });
      return respond(item);
    },
  });
};

/**
 * A customer reads a ticket's title and description, and is mailed a receipt. So of what a staff member's assistant writes,
 * only the short title is public, and the description becomes an internal note.
 */
import type { Body, Me } from '@perennial/client/client';
import { impacts, urgencies } from '@perennial/domain/desk/ticket/rules';
import { sameAddress } from '@perennial/domain/platform/notice/subscribers';
import { mcpMessages } from '@perennial/messages/desk/mcp';
import { locales } from '@perennial/messages/translate';
import { z } from 'zod';
import type { Call } from '../call.ts';
import { messageOf } from '../result.ts';
import { defineTool } from '../tool.ts';
import { ticketHead } from './find.ts';
import { postNote } from './write-on-ticket.ts';

type Opening = Pick<Body<'post', '/v1/tickets'>, 'site' | 'module' | 'description' | 'requester'>;

const input = {
  site: z.string().min(1).describe('The site’s id or, for staff, its name'),
  module: z.string().min(1).describe('The module’s id or, for staff, its name'),
  title: z.string().trim().min(1).max(80).describe('The customer reads it'),
  description: z.string().trim().min(1).max(7_000),
  type: z.enum(['incident', 'request', 'question']).default('incident'),
  impact: z.enum(impacts).optional().describe('Leave it out if you do not know'),
  urgency: z.enum(urgencies).default('normal'),
  requester: z
    .string()
    .min(1)
    .optional()
    .describe('For staff: the name or email address of one of the customer’s contacts. Default: the user'),
};

const registerRow = z.object({
  id: z.string(),
  name: z.string(),
  nameZh: z.string().optional(),
  customer: z.string().default(''),
  locale: z.enum(locales).default('zh-CN'),
});
type RegisterRow = z.output<typeof registerRow>;

const asRequester = ({ name, email, phone }: Pick<Me, 'name' | 'email' | 'phone'>): Opening['requester'] => ({
  name,
  email,
  phone,
});

type Choice = { id: string; name: string };

/** @throws unless there is exactly one. The error lists those that match, or else `all`. */
const onlyOne = <One extends Choice>({ t }: Call, typed: string, matching: One[], all: One[]): One => {
  const [one, ...others] = matching;
  if (one && others.length === 0) return one;
  const choices = (one ? matching : all).map(({ id, name }) => `${id} (${name})`).join(', ');
  throw new Error(t('chooseOne', { typed, choices }));
};

const rowsOf = async (call: Call, name: string, cursor?: string): Promise<RegisterRow[]> => {
  const query = { limit: 500, cursor };
  const { items, nextCursor } = await call.api.get('/v1/registers/{name}', { params: { name }, query });
  return [...z.array(registerRow).parse(items), ...(nextCursor ? await rowsOf(call, name, nextCursor) : [])];
};

/** By its id, its name or a part of either. */
const rowNamed = async (call: Call, register: 'sites' | 'modules', typed: string): Promise<RegisterRow> => {
  const all = await rowsOf(call, register);
  const wanted = typed.toLowerCase();
  const namesOf = ({ id, name, nameZh = name }: RegisterRow): string[] =>
    [id, name, nameZh].map((one) => one.toLowerCase());
  const exact = all.filter((row) => namesOf(row).includes(wanted));
  const partial = all.filter((row) => namesOf(row).some((name) => name.includes(wanted)));
  return onlyOne(call, typed, exact.length > 0 ? exact : partial, all);
};

const contactOf = async (call: Call, customer: string, typed: string): Promise<Opening['requester']> => {
  const { items } = await call.api.get('/v1/customers/{id}/people', { params: { id: customer } });
  const all = items.map((one) => ({ ...one, id: one.email ?? one.name }));
  const matching = all.filter(({ name, email }) => name === typed || sameAddress(typed, email));
  return asRequester(onlyOne(call, typed, matching, all));
};

const staffOpening = async (call: Call, args: z.output<z.ZodObject<typeof input>>): Promise<Opening> => {
  const [site, module] = await Promise.all([
    rowNamed(call, 'sites', args.site),
    rowNamed(call, 'modules', args.module),
  ]);
  const params = { name: 'customers', id: site.customer };
  const { locale } = registerRow.parse(await call.api.get('/v1/registers/{name}/{id}', { params }));
  return {
    site: site.id,
    module: module.id,
    description: mcpMessages(locale)('standardDescription'),
    requester: args.requester
      ? await contactOf(call, site.customer, args.requester)
      : { name: (await call.me()).name },
  };
};

export const openTicket = defineTool({
  name: 'open_ticket',
  description:
    'Open a ticket. This starts its SLA clocks, may use up the contract’s allowance, and mails the requester a standard receipt with the title. For staff, your description becomes an internal note. The same call opens one ticket a day at most.',
  input,
  writes: true,
  run: async (args, call) => {
    const { title, description, site, module, type, impact, urgency } = args;
    const me = await call.me();
    const isStaff = me.may.includes('command:updates');
    // A customer is the author of their own ticket. A caller without `ticket.open` gets the API's refusal.
    if (!isStaff && me.customer === undefined && me.may.includes('ticket.open'))
      throw new Error(call.t('needsNotes'));
    const opening = isStaff
      ? await staffOpening(call, args)
      : { site, module, description, requester: asRequester(me) };
    const ticket = await call.api.post('/v1/tickets', {
      body: {
        ...opening,
        title,
        type,
        urgency,
        impact: impact ?? 'user',
        ...(!impact && { unknown: ['impact'] }),
      },
      idempotencyKey: await call.idempotencyKey(),
    });
    if (isStaff)
      await postNote(call, ticket.no, call.t('proposal', { description })).catch((cause: unknown) => {
        throw new Error(call.t('noteFailed', { no: ticket.no, cause: messageOf(cause) }), { cause });
      });
    return { ticket: ticketHead(ticket), descriptionIsInInternalNote: isStaff };
  },
});

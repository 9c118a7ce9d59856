/**
 * A customer reads a ticket's title, description and requester, and is mailed a receipt. So for staff these come from the
 * registers and a fixed text, and the assistant's words become an internal note.
 */
import type { Body, Me } from '@perennial/client/client';
import { sameAddress } from '@perennial/domain/notice/subscribers';
import { impacts, urgencies } from '@perennial/domain/ticket/rules';
import { localName } from '@perennial/messages/format/name';
import { mcpMessages } from '@perennial/messages/mcp';
import { locales } from '@perennial/messages/translate';
import { z } from 'zod';
import type { Call } from '../call.ts';
import { messageOf } from '../result.ts';
import { defineTool } from '../tool.ts';
import { ticketHead } from './find.ts';
import { postNote } from './write-on-ticket.ts';

type PublicText = Pick<Body<'post', '/v1/tickets'>, 'title' | 'description' | 'requester'>;

const input = {
  site: z.string().min(1).describe('The site’s id, from get_customer or an earlier ticket'),
  module: z.string().min(1).describe('The id of one of the site’s modules'),
  title: z.string().trim().min(1).max(200),
  description: z.string().trim().min(1).max(7_000),
  type: z.enum(['incident', 'request', 'question']).default('incident'),
  impact: z.enum(impacts).optional().describe('Leave it out if you do not know'),
  urgency: z.enum(urgencies).default('normal'),
  requester: z
    .email()
    .optional()
    .describe('For staff: the email address of one of the customer’s contacts. Default: the user'),
};

const registerRow = z.object({
  name: z.string(),
  nameZh: z.string().optional(),
  customer: z.string().default(''),
  locale: z.enum(locales).default('zh-CN'),
});

const asRequester = ({
  name,
  email,
  phone,
}: Pick<Me, 'name' | 'email' | 'phone'>): PublicText['requester'] => ({
  name,
  email,
  phone,
});

const contactOf = async (
  { api, t }: Call,
  customer: string,
  email: string,
): Promise<PublicText['requester']> => {
  const { items } = await api.get('/v1/customers/{id}/people', { params: { id: customer } });
  const contact = items.find((one) => sameAddress(email, one.email));
  if (!contact) throw new Error(t('unknownRequester', { email, customer }));
  return asRequester(contact);
};

const standardText = async (call: Call, args: z.output<z.ZodObject<typeof input>>): Promise<PublicText> => {
  const read = async (name: string, id: string): Promise<z.output<typeof registerRow>> =>
    registerRow.parse(await call.api.get('/v1/registers/{name}/{id}', { params: { name, id } }));
  const [{ customer }, module] = await Promise.all([read('sites', args.site), read('modules', args.module)]);
  const { locale } = await read('customers', customer);
  const t = mcpMessages(locale);
  return {
    title: t('standardTitle', { module: localName(module, locale) ?? args.module }),
    description: t('standardDescription'),
    requester: args.requester
      ? await contactOf(call, customer, args.requester)
      : { name: (await call.me()).name },
  };
};

export const openTicket = defineTool({
  name: 'open_ticket',
  description:
    'Open a ticket. This starts its SLA clocks, may use up the contract’s allowance, and mails the customer a standard receipt. For staff, the ticket gets a standard title, and your title and description become an internal note for a person to review. The same call opens one ticket a day at most.',
  input,
  writes: true,
  run: async (args, call) => {
    const { title, description, site, module, type, impact, urgency } = args;
    const me = await call.me();
    const isStaff = me.may.includes('command:updates');
    // A customer is the author of their own ticket. A caller without `ticket.open` gets the API's refusal.
    if (!isStaff && me.customer === undefined && me.may.includes('ticket.open'))
      throw new Error(call.t('needsNotes'));
    const text = isStaff
      ? await standardText(call, args)
      : { title, description, requester: asRequester(me) };
    const ticket = await call.api.post('/v1/tickets', {
      body: {
        ...text,
        site,
        module,
        type,
        urgency,
        impact: impact ?? 'user',
        ...(!impact && { unknown: ['impact'] }),
      },
      idempotencyKey: await call.idempotencyKey(),
    });
    if (isStaff)
      await postNote(call, ticket.no, call.t('proposal', { title, description })).catch((cause: unknown) => {
        throw new Error(call.t('noteFailed', { no: ticket.no, cause: messageOf(cause) }), { cause });
      });
    return { ticket: ticketHead(ticket), textIsInInternalNote: isStaff };
  },
});

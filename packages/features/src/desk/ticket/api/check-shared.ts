import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import type { Prepared } from './prepare.ts';

/** What a command shows to the customer, and the field that holds it. */
const publicTextOf = (command: Prepared): { path: string; text: string } | undefined => {
  if (command.name !== 'updates')
    return 'reason' in command.body ? { path: '/reason', text: command.body.reason ?? '' } : undefined;
  const { visibility, text, attachments = [] } = command.body;
  if (visibility === 'internal') return undefined;
  return { path: '/text', text: [text, ...attachments.map(({ name }) => name)].join('\n') };
};

/** A Latin name counts only as a whole word: "Acme" is not in "acmeist". */
const contains = (text: string, name: string): boolean =>
  new RegExp(`(?<![a-z0-9])${escapeRegExp(name)}(?![a-z0-9])`, 'i').test(text);

/** @throws DomainError `request.invalid` if a text for several customers names one of them or one of these tickets. */
export const checkShared = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  tickets: TicketRecord[],
  command: Prepared,
): Promise<void> => {
  const shown = publicTextOf(command);
  const ids = [...new Set(tickets.map(({ customer }) => customer))];
  if (!shown || ids.length < 2) return;
  const customers = await Promise.all(ids.map((id) => registers.get(scope, 'customers', id)));
  const names = [...tickets.map(({ no }) => no), ...customers.flatMap((one) => one?.name ?? [])];
  const name = names.find((one) => contains(shown.text, one));
  if (name !== undefined)
    throw invalidField(shown.path, 'namesCustomer', msg('ticket.namesCustomer', { name }));
};

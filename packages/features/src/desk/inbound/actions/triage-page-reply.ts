/** A reply to a page about a message in the triage inbox. There is no ticket yet, and so no token. */
import { quotedLines } from '@perennial/channels/email/quotes';
import { idHash, idHashIn } from '@perennial/channels/email/trace';
import type { Person } from '@perennial/domain/customers/register/schema';
import { mayBeAutomatic } from '@perennial/domain/desk/inbound/absence';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { maxPagingMs } from '@perennial/domain/desk/paging/rules';
import { staffMailMessages } from '@perennial/messages/platform/staff-mail';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { acknowledgeByReply } from './staff-paging.ts';

/** Acknowledges the page and returns the mail to its author, or undefined if the message answers no such page. */
export const answerTriagePage = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  { id, locale, contacts }: Person,
): Promise<Delivery[] | undefined> => {
  const { tenant, references = [], automatic, adoption, text } = message;
  const hashes = references.flatMap((one) => idHashIn(one) ?? []);
  if (hashes.length === 0 || adoption || automatic) return undefined;
  const recent = await deps.store.pagings.ofTriage(tenant, deps.now() - maxPagingMs);
  const paging = recent.find(({ subject }) => hashes.includes(idHash(`${tenant}/${subject.id}`)));
  if (!paging) return undefined;
  const lines = text.split('\n');
  const isQuoted = quotedLines(lines);
  const isDoubtful = mayBeAutomatic(lines.filter((_, at) => !isQuoted[at]).join('\n'));
  const isStopped = !isDoubtful && (await acknowledgeByReply(deps, message, paging, id)) === 'stopped';
  if (paging.ended && !isStopped) return [];
  const result = isStopped ? 'stopped' : 'continues';
  const s = staffMailMessages(locale);
  return notify({
    id: `staff-reply/${tenant}/${paging.id}/${result}`,
    tenant,
    about: paging.subject.id,
    event: 'answer',
    now: deps.now(),
    to: [{ id, locale, contacts: { email: contacts.email } }],
    text: () => ({
      subject: s('receipt.held'),
      text: `${s(`triage.${result}`)}\n`,
      path: `/triage?${new URLSearchParams({ message: paging.subject.id })}`,
    }),
  });
};

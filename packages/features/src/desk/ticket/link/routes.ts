/** The link in a ticket's mail, with which its recipient reads, answers, confirms, rates or reopens without an account. */
import { sendDownload } from '@perennial/feature-kit/http/download';
import type { Routes } from '../../../api-deps.ts';
import { addPersonalLink, type Visit } from '../../../platform/personal-link/route.ts';
import { conversationOf } from './conversation.ts';
import { type TicketHolder, ticketHolderOf } from './holder.ts';
import { ticketPage } from './page.ts';
import { actions, errorStatus, readForm, submit } from './submit.ts';
import { ticketLinkOf } from './url.ts';

const read = async (visit: Visit, holder: TicketHolder): Promise<Response | undefined> => {
  const { c, deps, show } = visit;
  const entries = await conversationOf(deps.store, holder);
  const { file, done } = c.req.query();
  if (file === undefined)
    return show(
      holder.ticket.title,
      ticketPage(visit, holder, entries, { done: actions.find((one) => one === done) }),
    );
  const listed = entries.flatMap(({ files }) => files).find(({ sha256 }) => sha256 === file);
  const stored = listed && (await deps.store.attachments.get(holder.scope, file));
  return listed && stored && sendDownload(c, stored.bytes, stored.meta.type, listed.name);
};

const handle = async (visit: Visit, holder: TicketHolder): Promise<Response | undefined> => {
  const { c, deps, form, path, show } = visit;
  if (!form) return read(visit, holder);
  if (holder.isStaff) return undefined;
  const draft = readForm(form);
  const error = visit.isTooLarge ? 'tooLarge' : await submit(deps, holder, draft);
  if (!error) return c.redirect(`${path}?done=${draft.action}`, 303);
  const entries = await conversationOf(deps.store, holder);
  return show(holder.ticket.title, ticketPage(visit, holder, entries, { error, draft }), errorStatus[error]);
};

export const ticketLinkRoutes: Routes = (app, deps) =>
  addPersonalLink(app, deps, {
    path: '/hooks/ticket/:tenant/:token',
    holderOf: ticketHolderOf,
    newUrl: (signer, { ticket, address }) => ticketLinkOf(signer, ticket, address),
    handle,
  });

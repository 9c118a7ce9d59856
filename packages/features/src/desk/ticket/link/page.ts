/** The latest message comes first, then the form, so that a phone shows both without a search. */

import { subscriptionToken } from '@perennial/channels/email/trace';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, nextCommands } from '@perennial/domain/desk/ticket/rules';
import { takesRating } from '@perennial/domain/desk/ticket/satisfaction';
import type { Markup } from '@perennial/feature-kit/http/link-page';
import { formatDeadline } from '@perennial/messages/format/time';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import { ringOf } from '@perennial/store/platform/master-key/ring';
import { html } from 'hono/html';
import type { Visit } from '../../../platform/personal-link/route.ts';
import { type Entry, ratings } from './conversation.ts';
import type { TicketHolder } from './holder.ts';
import { type Action, type FormError, maxText, type Submitted } from './submit.ts';

/** The result of the last press. */
type Result = { done?: Action | undefined; error?: FormError; draft?: Submitted };

const stateOf = ({ state, hold, merged, milestones }: TicketRecord) => {
  if (merged) return 'merged';
  if (milestones.acceptedAt !== undefined) return 'accepted';
  if (state === 'resolved' || state === 'closed' || state === 'cancelled') return state;
  return hold?.on === 'customer' ? 'yourTurn' : 'open';
};

const formOf = (
  { formPath }: Visit,
  { ticket, locale, isStaff }: TicketHolder,
  { error, draft }: Result,
): Markup => {
  const t = linkMessages(locale);
  if (isStaff) return html`<p>${t('staff')}</p>`;
  const next = nextCommands(ticket);
  const [mayReply, mayReopen] = [!isEnded(ticket.state), next.includes('reopen')];
  if (!mayReply && !mayReopen) return html`<p>${t('ended')}</p><p class="written">${draft?.text}</p>`;
  const button = (action: Action): Markup =>
    html`<p><button name="action" value="${action}" class="${mayReopen ? 'plain' : ''}">${t(`action.${action}`)}</button></p>`;
  const mayRate = takesRating(ticket);
  const rated = ratings.find((one) => one === ticket.rating);
  const question = mayRate
    ? t(rated ? 'rate.again' : 'rate.question', { rating: rated ? t(`rating.${rated}`) : '' })
    : t('accept.question');
  const accept = html`<fieldset><legend>${question}</legend>
<div class="answers">${ratings.map((one) => html`<button name="rating" value="${one}">${t(`rating.${one}`)}</button>`)}</div>
${button(mayRate ? 'rate' : 'accept')}</fieldset>`;
  // A command that timed out may have been applied, so its retry keeps the id.
  const seq = error === 'unavailable' ? draft?.seq : ticket.seq;
  return html`<form method="post" action="${formPath}" enctype="multipart/form-data">
<input type="hidden" name="seq" value="${seq}">
<input type="hidden" name="resolvedAt" value="${ticket.milestones.resolvedAt}">
<p><label for="text">${t(mayReopen ? 'text.optional' : 'text')}</label>
<textarea id="text" name="text" rows="3" maxlength="${maxText}">${draft?.text}</textarea></p>
<p><label for="files">${t('files')}</label><input id="files" name="files" type="file" multiple><small>${t('files.hint')}</small></p>
${(mayRate || next.includes('accept')) && accept}${mayReopen && button('reopen')}${mayReply && button('reply')}
</form>`;
};

export const ticketPage = (
  visit: Visit,
  holder: TicketHolder,
  entries: readonly Entry[],
  result: Result,
): Markup => {
  const { ticket, locale, address, isListed } = holder;
  const { tenant, no, context } = ticket;
  const t = linkMessages(locale);
  const [latest, ...earlier] = entries.toReversed().map(
    ({ author, at, caption, text, files }) => html`<article>
<small><b>${author}</b> · ${formatDeadline(at, context.timeZone, locale)}${caption && ` · ${caption}`}</small>
<p class="written">${text}</p>
${files.map(({ sha256, name }) => html`<p><a href="${visit.path}?file=${sha256}">${name}</a></p>`)}
</article>`,
  );
  const token = subscriptionToken(ringOf(visit.deps.master).active, tenant, no, address);
  const links = html`<p><a href="/hooks/subscription/${tenant}/${token}">${t('subscription')}</a> ·
<a href="${visit.deps.consoleUrl}/tickets/${no}">${t('portal')}</a></p>`;
  return html`<p>${no} · <b>${t(`state.${stateOf(ticket)}`)}</b></p>
${holder.no !== no && html`<p class="note">${t(holder.isFollowUp ? 'continued' : 'merged', { from: holder.no })}</p>`}
${result.done && html`<p role="status" class="note">${t(`done.${result.done}`)}</p>`}
${result.error && html`<p role="alert" class="fault">${t(`error.${result.error}`)}</p>`}
${result.error && Boolean(result.draft?.files.length) && html`<p class="fault">${t('files.again')}</p>`}
${latest}${formOf(visit, holder, result)}
${earlier.length > 0 && html`<h2>${t('earlier')}</h2>${earlier}`}${isListed && links}`;
};

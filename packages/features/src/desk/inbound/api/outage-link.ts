/**
 * The link in an acknowledgement, with which the requester answers the ticket's questions or confirms an outage. Mail
 * scanners open links and submit forms, so a GET changes nothing, and an outage has a box that must be ticked.
 */

import { ticketOfOutageToken } from '@perennial/channels/email/trace';
import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { takesOutageConfirmation } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import { type Markup, page, pageHeaders } from '@perennial/feature-kit/http/link-page';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import { ticketByAnyKey } from '@perennial/store/platform/master-key/ring';
import type { Context } from 'hono';
import { html } from 'hono/html';
import type { Routes } from '../../../api-deps.ts';
import { vendorScope } from '../actions/deps.ts';
import { receiveInbound } from '../actions/receive.ts';
import { answersFor, questionsOf, recordAnswer } from './link-questions.ts';

const path = '/hooks/outage/:tenant/:token';

type Status = 200 | 404 | 409 | 422;

/** Only the requester's address gets the link, which therefore verifies them. Its id makes it count once. */
const confirmationOf = (
  { no, customer, requester }: TicketRecord,
  locale: Locale,
  receivedAt: number,
): InboundDraft => ({
  channel: 'email',
  externalId: `outage-link/${no}`,
  receivedAt,
  from: { address: requester.email ?? '', name: requester.name, verified: true, identity: { customer } },
  text: mailMessages(locale)('outageLink.message'),
  attachments: [],
  intent: { kind: 'append', ticket: no },
  confirmsOutage: true,
});

const formOf = (ticket: TicketRecord, locale: Locale): Markup => {
  const { no, context } = ticket;
  const t = mailMessages(locale);
  const statement =
    sourceOf(ticket, 'site') === 'unknown'
      ? contextMessages(locale)('answer.site')
      : t('outageLink.statement', { site: context.siteName });
  return html`<h2>${t('outageLink.title')}</h2><p>${t('outageLink.intro', { no })}</p>
<form method="post">
<p><label class="choice"><input type="checkbox" name="down" value="yes" required>${statement}</label></p>
<button>${t('outageLink.submit')}</button>
</form>`;
};

export const outageLinkRoutes: Routes = (app, deps) => {
  const { store, master, now } = deps;
  const handle = async (c: Context<AppEnv>): Promise<Response> => {
    const { tenant = '', token = '' } = c.req.param();
    const scope = vendorScope({ tenant, id: 'outage-link' });
    const no = master && ticketByAnyKey(master, tenant, (key) => ticketOfOutageToken(key, tenant, token));
    const ticket = no ? (await store.tickets.get(scope, no))?.record : undefined;
    const customer = ticket && (await store.registers.get(scope, 'customers', ticket.customer));
    const vendor = ticket && (await store.identity.vendors.get(tenant));
    const locale = customer?.locale ?? localeOf(c, 'zh-CN');
    const t = mailMessages(locale);
    const s = contextMessages(locale);
    const show = (body: Markup, status: Status) =>
      c.html(page(locale, s('link.title'), body, vendor?.name), status, pageHeaders);
    if (!ticket) return show(html`<p>${t('outageLink.invalid')}</p>`, 404);
    const expired = t('outageLink.expired', { no: ticket.no });
    if (!isUnresolved(ticket)) return show(html`<p>${expired}</p>`, 409);

    const confirmation = confirmationOf(ticket, locale, now());
    const mayConfirm = async (current: TicketRecord): Promise<boolean> =>
      takesOutageConfirmation(current) &&
      (await store.inbound.find(tenant, confirmation))?.outcome === undefined;
    /** The page as the ticket is now, below the result of the last click. */
    const respond = async (status: Status, result?: string): Promise<Response> => {
      const current = (await store.tickets.get(scope, ticket.no))?.record ?? ticket;
      const questions = questionsOf(current, await answersFor(store, scope, current, locale), locale);
      const form = (await mayConfirm(current)) && formOf(current, locale);
      const raised = current.level === 'P1' && t('outageLink.raised', { no: current.no });
      if (!form && !raised && !result && questions.length === 0) return show(html`<p>${expired}</p>`, 409);
      return show(
        html`<p>${current.no} · ${current.level}</p><p role="status"><b>${result} ${raised}</b></p>${questions}${form}`,
        status,
      );
    };
    if (c.req.method !== 'POST') return respond(200);
    const posted = new URLSearchParams(await c.req.text());
    if (posted.get('down') === 'yes') {
      if (ticket.level === 'P1') return respond(200);
      if (!(await mayConfirm(ticket))) return respond(409, expired);
      const { outcome } = await receiveInbound(deps, tenant, confirmation);
      return respond(200, outcome === 'appended' ? undefined : t('outageLink.waiting', { no: ticket.no }));
    }
    const answers = await answersFor(store, scope, ticket, locale);
    const answer = answers.find(({ field, value }) => posted.get(field) === value);
    if (!answer) return respond(422, posted.size > 0 ? s('link.settled') : undefined);
    await recordAnswer(deps, ticket, answer, locale);
    return respond(200, s('link.recorded', { value: answer.label }));
  };
  for (const method of ['get', 'post'] as const) {
    declareRoute(app, method, path, { public: 'requesters need not sign in; the path holds a secret' });
    app.on(method, path, handle);
  }
};

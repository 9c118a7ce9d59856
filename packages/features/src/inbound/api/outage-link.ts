/**
 * The link in an acknowledgement with which the requester confirms an outage. Mail scanners open links and submit forms,
 * so a GET changes nothing, and the form has a box that must be ticked.
 */
import { ticketOfOutageToken } from '@perennial/channels/email/trace';
import type { InboundDraft } from '@perennial/domain/inbound/rules';
import { isUnresolved, takesOutageConfirmation } from '@perennial/domain/ticket/outage';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { type Markup, page, pageHeaders } from '@perennial/feature-kit/http/link-page';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import { ticketByAnyKey } from '@perennial/store/master-key/ring';
import type { Context } from 'hono';
import { html } from 'hono/html';
import type { Routes } from '../../api-deps.ts';
import { vendorScope } from '../actions/deps.ts';
import { receiveInbound } from '../actions/receive.ts';

const path = '/hooks/outage/:tenant/:token';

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

const formOf = ({ no, context }: TicketRecord, locale: Locale): Markup => {
  const t = mailMessages(locale);
  return html`<p>${t('outageLink.intro', { no })}</p>
<form method="post">
<p><label class="choice"><input type="checkbox" name="down" value="yes" required>${t('outageLink.statement', { site: context.siteName })}</label></p>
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
    const show = (body: Markup, status: 200 | 404 | 409 | 422) =>
      c.html(page(locale, t('outageLink.title'), body, vendor?.name), status, pageHeaders);
    const say = (state: 'invalid' | 'raised' | 'waiting' | 'expired', status: 200 | 404 | 409) =>
      show(html`<p>${t(`outageLink.${state}`, { no: ticket?.no ?? '' })}</p>`, status);
    if (!ticket) return say('invalid', 404);
    if (ticket.level === 'P1' && isUnresolved(ticket)) return say('raised', 200);
    const confirmation = confirmationOf(ticket, locale, now());
    const isUsed = (await store.inbound.find(tenant, confirmation))?.outcome !== undefined;
    if (isUsed || !takesOutageConfirmation(ticket)) return say('expired', 409);
    if (c.req.method !== 'POST') return show(formOf(ticket, locale), 200);
    if (new URLSearchParams(await c.req.text()).get('down') !== 'yes')
      return show(formOf(ticket, locale), 422);
    const { outcome } = await receiveInbound(deps, tenant, confirmation);
    return say(outcome === 'appended' ? 'raised' : 'waiting', 200);
  };
  for (const method of ['get', 'post'] as const) {
    declareRoute(app, method, path, { public: 'requesters need not sign in; the path holds a secret' });
    app.on(method, path, handle);
  }
};

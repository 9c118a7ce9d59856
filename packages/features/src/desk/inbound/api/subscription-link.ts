/**
 * The link in a ticket's mail with which a contact subscribes or unsubscribes. Mail scanners open links and submit forms,
 * so a GET changes nothing, and the form starts with no choice.
 */
import { claimedTicket, ticketOfSubscriptionToken } from '@perennial/channels/email/trace';
import { DomainError } from '@perennial/domain/errors';
import { knownContacts, sameAddress, subscribersIn } from '@perennial/domain/platform/notice/subscribers';
import { messagePage, page, pageHeaders } from '@perennial/feature-kit/http/link-page';
import { mailMessages } from '@perennial/messages/mail';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import { ticketByAnyKey } from '@perennial/store/platform/master-key/ring';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import type { Context } from 'hono';
import { html } from 'hono/html';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { vendorScope } from '../actions/deps.ts';
import { setSubscription } from '../actions/subscribe.ts';

const path = '/hooks/subscription/:tenant/:token';

/** Undefined unless the token's address is still listed for the customer. */
const holderOf = async ({ store, master }: IntakeDeps, tenant: string, token: string) => {
  const scope = vendorScope({ tenant, id: 'subscription-link' });
  const ticket = (await store.tickets.get(scope, claimedTicket(token)))?.record;
  if (!master || !ticket) return undefined;
  const rows = await contactRowsOf(store, scope, ticket);
  const entries = knownContacts(rows).filter(
    ({ email }) =>
      email && ticketByAnyKey(master, tenant, (key) => ticketOfSubscriptionToken(key, tenant, token, email)),
  );
  const contact = entries.findLast(({ register }) => register !== 'sites') ?? entries[0];
  return contact && { scope, rows, contact };
};

export const subscriptionLinkRoutes: Routes = (app, deps) => {
  const handle = async (c: Context<AppEnv>): Promise<Response> => {
    const { tenant = '', token = '' } = c.req.param();
    const holder = await holderOf(deps, tenant, token);
    const locale = holder?.rows.customer?.locale ?? localeOf(c, 'zh-CN');
    const t = mailMessages(locale);
    const title = t('subscription.title');
    if (!holder) return c.html(messagePage(locale, title, t('subscription.invalid')), 404, pageHeaders);
    const { scope, rows, contact } = holder;
    const vendor = await deps.store.identity.vendors.get(tenant);
    const of = (contact.register === 'sites' ? rows.site : rows.customer)?.name ?? '';
    const labels = { own: t('subscription.own'), all: t('subscription.all', { of }) };
    const options = Object.entries(labels).map(
      ([value, label]) =>
        html`<p><label class="choice"><input type="radio" name="tickets" value="${value}" required>${label}</label></p>`,
    );
    const show = (state: string, status: 200 | 409 | 422) => {
      const body = html`<p role="status">${state}</p>
<form method="post">${options}<button>${t('subscription.save')}</button></form>
<p>${t('subscription.always')}</p>`;
      return c.html(page(locale, title, body, vendor?.name), status, pageHeaders);
    };
    const isSubscribed = subscribersIn(rows).some(({ email }) => sameAddress(email, contact.email));
    const current = t('subscription.current', {
      name: contact.name,
      choice: labels[isSubscribed ? 'all' : 'own'],
    });
    if (c.req.method !== 'POST') return show(current, 200);
    const choice = new URLSearchParams(await c.req.text()).get('tickets');
    if (choice !== 'all' && choice !== 'own') return show(current, 422);
    try {
      await setSubscription(deps.store, scope, rows, {
        contact,
        subscribed: choice === 'all',
        reason: t('subscription.reason'),
      });
    } catch (e) {
      if (e instanceof DomainError && e.code === 'register.conflict')
        return show(t('subscription.busy'), 409);
      throw e;
    }
    return show(t('subscription.saved', { choice: labels[choice] }), 200);
  };
  for (const method of ['get', 'post'] as const) {
    declareRoute(app, method, path, { public: 'contacts have no account; the path holds a secret' });
    app.on(method, path, handle);
  }
};

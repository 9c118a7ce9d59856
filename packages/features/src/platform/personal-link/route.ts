/**
 * What all personal links share: rate limits, one response to every wrong link, and the renewal of an expired one.
 * Mail scanners open links and submit forms, so only a POST with a named button changes anything.
 */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Markup, messagePage, page, pageHeaders } from '@perennial/feature-kit/http/link-page';
import { linkMessages } from '@perennial/messages/platform/personal-link';
import type { App } from '@perennial/service-kit/app';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import { limitAddresses, limitTokens } from '@perennial/service-kit/rate-limit';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Context, MiddlewareHandler } from 'hono';
import { html } from 'hono/html';
import type { ContentfulStatusCode } from 'hono/utils/http-status';
import type { IntakeDeps } from '../../api-deps.ts';
import { readLinkForm } from './form.ts';
import type { Holder, LinkDeps } from './holder.ts';

/** Intake leaves it to the route to limit the body of a path that ends with this. */
const formSuffix = '/link-form';

export type Visit = {
  c: Context<AppEnv>;
  deps: LinkDeps;
  /** The path of the link, and the one to which its forms post. */
  path: string;
  formPath: string;
  /** Absent for a GET. */
  form: FormData | undefined;
  /** The files were too large, so `form` has only the fields before them. */
  isTooLarge?: boolean | undefined;
  show: (title: string, body: Markup, status?: ContentfulStatusCode) => Response | Promise<Response>;
};

type PersonalLink<H extends Holder> = {
  path: string;
  holderOf: (deps: LinkDeps, c: Context<AppEnv>) => Promise<H | undefined>;
  newUrl: (deps: LinkDeps, holder: H) => string;
  /** Undefined is answered like a wrong link. */
  handle: (visit: Visit, holder: H) => Promise<Response | undefined>;
};

const renew = async ({ deps, form, formPath, show }: Visit, holder: Holder, url: string) => {
  const { no, address, locale, scope } = holder;
  const t = linkMessages(locale);
  if (form?.get('action') !== 'renew') {
    const offer = html`<p>${t('expired')}</p>
<form method="post" action="${formPath}"><button name="action" value="renew">${t('renew')}</button></form>`;
    return show(t('expired.title'), offer, 410);
  }
  const now = deps.now();
  await deps.store.deliveries.queue(
    notify({
      id: `new-link/${scope.tenant}/${no}/${Math.floor(now / hourMs)}`,
      tenant: scope.tenant,
      customer: scope.customer,
      event: 'answer',
      about: no,
      now,
      to: [{ id: scope.actor.id, key: textHash(url).slice(0, 16), locale, contacts: { email: address } }],
      text: () => ({ subject: t('renewal.subject', { no }), text: t('renewal.text', { url }) }),
    }),
  );
  return show(t('expired.title'), html`<p role="status">${t('renewed')}</p>`);
};

const invalidPage = (c: Context<AppEnv>) => {
  const locale = localeOf(c, 'zh-CN');
  const t = linkMessages(locale);
  return c.html(messagePage(locale, t('invalid.title'), t('invalid')), 404, pageHeaders);
};

/** A person reads the refusal, so it is a page instead of JSON. */
const limitPage: MiddlewareHandler<AppEnv> = async (c, next) => {
  await next();
  if (c.res.status !== 429) return;
  const locale = localeOf(c, 'zh-CN');
  const t = linkMessages(locale);
  const minutes = Math.ceil(Number(c.res.headers.get('Retry-After')) / 60);
  c.res = await c.html(messagePage(locale, t('limited.title'), t('limited', { minutes })), 429, pageHeaders);
};

export const addPersonalLink = <H extends Holder>(
  app: App,
  intake: IntakeDeps,
  link: PersonalLink<H>,
): void => {
  const { master, urls } = intake;
  const deps = master && { ...intake, master, consoleUrl: urls.console };
  const handle = async (c: Context<AppEnv>): Promise<Response> => {
    const holder = deps && (await link.holderOf(deps, c));
    if (!deps || !holder) return invalidPage(c);
    const { form, isTooLarge } = c.req.method === 'POST' ? await readLinkForm(c.req.raw) : {};
    const path = form ? c.req.path.slice(0, -formSuffix.length) : c.req.path;
    const show: Visit['show'] = (title, body, status = 200) =>
      c.html(page(holder.locale, title, body, holder.vendorName), status, pageHeaders);
    const visit = { c, deps, path, formPath: path + formSuffix, form, isTooLarge, show };
    if (holder.isExpired) return renew(visit, holder, link.newUrl(deps, holder));
    return (await link.handle(visit, holder)) ?? invalidPage(c);
  };
  const permission = { public: 'the reader may have no account; the path holds a secret' };
  const limit = limitAddresses({ points: 120, seconds: 60 });
  declareRoute(app, 'get', link.path, permission);
  app.get(link.path, limitPage, limit, limitTokens({ points: 40, seconds: 60 }), handle);
  // After a refused form, this is the address that the browser shows.
  declareRoute(app, 'get', link.path + formSuffix, permission);
  app.get(link.path + formSuffix, limitPage, limit, (c) =>
    c.redirect(c.req.path.slice(0, -formSuffix.length), 303),
  );
  declareRoute(app, 'post', link.path + formSuffix, permission);
  app.post(link.path + formSuffix, limitPage, limit, limitTokens({ points: 20, seconds: 600 }), handle);
};

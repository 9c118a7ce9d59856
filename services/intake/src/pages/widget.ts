/** The chat that an ERP embeds: its script, its frame, and the frame's requests. None of them uses a cookie. */

import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { notFound } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Routes } from '@perennial/features/api-deps';
import type { Chat } from '@perennial/features/desk/chat/actions/chat';
import { chatView, postMessage } from '@perennial/features/desk/chat/api/view';
import { sessionGate } from '@perennial/features/desk/chat/api/widget-key';
import { pictureLimits, pictureReceiver } from '@perennial/features/desk/chat/api/widget-pictures';
import {
  badToken,
  readSession,
  readToken,
  signSession,
} from '@perennial/features/desk/chat/api/widget-token';
import { msg } from '@perennial/messages/message';
import { readerLocale } from '@perennial/messages/translate';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import type { Context } from 'hono';
import { html } from 'hono/html';
import { assetOf } from './assets.ts';
import { pagePolicy } from './routes.ts';

type Widget = OpenChannel<'widget'>;

const frame = (origins: string[]) => html`<!doctype html>
<html lang="zh-CN">
  <head>
    <meta charset="utf-8">
    <title>Chat</title>
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="origins" content="${origins.join(' ')}">
    <meta name="pictures" content="${JSON.stringify(pictureLimits)}">
    <link rel="stylesheet" href="/assets/widget.css">
    <script type="module" src="/assets/widget.ts"></script>
  </head>
  <body></body>
</html>
`;

const bearer = (c: Context): string => c.req.header('Authorization')?.replace(/^Bearer /i, '') ?? '';

export const widgetRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const add = (
    method: 'get' | 'post',
    name: string,
    handle: (c: Context<AppEnv>, widget: Widget) => Response | Promise<Response>,
  ): void => {
    const path = `/hooks/widget/:tenant/:id/${name}`;
    declareRoute(app, method, path, {
      public: 'the script and the frame hold no data; the rest needs a signed token',
    });
    app.on(method, path, async (c: Context<AppEnv>) => {
      const { tenant = '', id = '' } = c.req.param();
      const widget = await store.channels.open({ tenant, id }, 'widget');
      if (!widget?.enabled) throw notFound(msg('widget.notFound'));
      return handle(c, widget);
    });
  };

  const chatOf = async (c: Context, widget: Widget): Promise<Chat> => {
    const { sub, name, email, phone, site, module, screen } = await readSession(widget, bearer(c), now());
    const { customer } = widget.settings;
    const { senders } = await store.senders.find(
      widget.tenant,
      email ? 'email' : 'phone',
      email ?? phone ?? '',
    );
    const sites = senders.find((one) => one.customer === customer)?.sites;
    return {
      tenant: widget.tenant,
      surface: 'widget',
      source: widget.id,
      userId: sub,
      sender: {
        customer,
        name,
        ...(email && { email }),
        ...(phone && { phone }),
        ...(site && { site }),
        ...(sites && { sites }),
      },
      module,
      screen,
      locale: localeOf(c, 'zh-CN'),
    };
  };

  const admit = sessionGate(deps);
  const loader = assetOf('widget-loader.ts');
  add('get', 'widget.js', (c) =>
    c.body(loader.text(), 200, {
      'Content-Type': loader.type,
      'Cross-Origin-Resource-Policy': 'cross-origin',
    }),
  );
  add('get', 'frame', async (c, { settings }) => {
    const origins = settings.origins.map((one) => new URL(one).origin);
    return c.html(await frame(origins), 200, {
      'Content-Security-Policy': `${pagePolicy}; img-src blob:; frame-ancestors ${origins.join(' ')}`,
    });
  });
  add('post', 'session', async (c, widget) => {
    const { tenant, settings } = widget;
    const scope = { tenant, actor: systemActor, requestId: c.var.requestId };
    const claims = await readToken(widget, bearer(c), now());
    const site =
      claims.site === undefined ? undefined : await store.registers.get(scope, 'sites', claims.site);
    if (claims.site !== undefined && site?.customer !== settings.customer)
      throw badToken('"site" is not one of this customer’s sites');
    await admit(widget);
    const { locale = readerLocale(await store.registers.get(scope, 'customers', settings.customer)) } =
      claims;
    return c.json({
      session: await signSession(widget, claims, now()),
      user: claims.sub,
      locale: /^zh/i.test(locale) ? 'zh-CN' : 'en',
    });
  });
  add('get', 'chat', async (c, widget) => c.json(await chatView(deps, await chatOf(c, widget))));
  const receivePicture = pictureReceiver(deps);
  add('post', 'widget-pictures', async (c, widget) =>
    c.json(await receivePicture(c, await chatOf(c, widget)), 201),
  );
  add('post', 'messages', async (c, widget) => c.json(await postMessage(c, deps, await chatOf(c, widget))));
};

/** Pages that need no console: signing in, what a mailed link leads to, and signing an approval. */

import type { AuthRoutes } from '@perennial/features/platform/identity/api/routes/auth-routes';
import { locales } from '@perennial/messages/translate';
import { localeOf } from '@perennial/service-kit/language';
import { declareRoute } from '@perennial/service-kit/may-declare';
import { getCookie } from 'hono/cookie';
import { readAssets } from './assets.ts';
import { shell } from './shell.ts';

const pages = { '/sign-in': 'sign-in', '/accept': 'accept', '/auth/step-up/:no': 'step-up' } as const;

/** Nothing but our own files, and requests to ourselves. */
export const pagePolicy = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'";

const pageRoute =
  (path: string, name: string): AuthRoutes =>
  (app, { identity }) => {
    declareRoute(app, 'get', path, {
      public: 'a page without data; what it asks for is judged where it asks',
    });
    app.get(path, (c) => {
      const lang = locales.find((one) => one === getCookie(c, 'perennial_lang')) ?? localeOf(c, 'zh-CN');
      return c.html(shell(name, lang, identity.pages.home), 200, {
        'Content-Security-Policy': pagePolicy,
        'Vary': 'Accept-Language, Cookie',
      });
    });
  };

export const demoPageRoute: AuthRoutes = pageRoute('/sign-in/demo', 'demo');

export const pageRoutes: AuthRoutes = (app, deps) => {
  for (const [path, name] of Object.entries(pages)) pageRoute(path, name)(app, deps);
  for (const { name, type, text } of readAssets()) {
    const path = `/assets/${name}`;
    declareRoute(app, 'get', path, { public: 'the same files for everybody' });
    app.get(path, (c) => c.body(text(), 200, { 'Content-Type': type }));
  }
};

/** What the sign-in pages show before anybody has signed in: the vendor, and its identity providers. */
import { vendorOf } from '@perennial/domain/scope/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { credentialOf } from '@perennial/service-kit/credential';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { getCookie, setCookie } from 'hono/cookie';
import { z } from 'zod';
import type { AuthRoutes } from './auth-routes.ts';

const cookies = { vendor: 'perennial_vendor', provider: 'perennial_provider' } as const;

/** A hint for this browser's next sign-in page. It grants nothing. */
export const remember = (c: Context<AppEnv>, what: keyof typeof cookies, id: string): void =>
  setCookie(c, cookies[what], id, { path: '/auth', httpOnly: true, sameSite: 'Lax', maxAge: 365 * 86_400 });

export const signInOptionsRoute: AuthRoutes = (app, { store, urls }) => {
  const { clerks, providers, sessions, vendors } = store.identity;
  route(app, {
    method: 'get',
    path: '/auth/sign-in/options',
    permission: { public: 'the sign-in page shows it to everybody' },
    summary: 'Get the vendor’s name, hotline and identity providers',
    description: 'If the installation has several vendors, it returns the one that this browser last used.',
    tag: 'Sign-in',
    response: z.object({
      name: z.string().optional(),
      hotline: z.string().optional(),
      portalCodes: z.boolean().optional().describe('Customers’ contacts can sign in with a mailed code'),
      providers: z.array(z.object({ name: z.string(), url: z.string() })),
    }),
    handle: async (c, { respond }) => {
      const token = credentialOf(c)?.text;
      const session = token === undefined ? undefined : await sessions.find(token, true);
      if (session) remember(c, 'vendor', session.tenant);
      const lastUsed = await providers.find(getCookie(c, cookies.provider) ?? '');
      const tenant =
        session?.tenant ?? (await vendors.onlyTenant()) ?? getCookie(c, cookies.vendor) ?? lastUsed?.tenant;
      const takesCodes =
        tenant === undefined
          ? (await clerks.tenants()).length > 0
          : (await vendors.settings(tenant)).portalCodes;
      const codes = takesCodes && { portalCodes: true };
      if (tenant === undefined) return respond({ ...codes, providers: [] });
      const all = await providers.list(vendorOf({ tenant, requestId: c.var.requestId }));
      // Listing every customer's provider would publish the vendor's customers.
      const offered = all.filter(
        ({ id, active, customer }) => active && (customer === undefined || id === lastUsed?.id),
      );
      return respond({
        ...(await vendors.contact(tenant)),
        ...codes,
        providers: offered.map(({ id, name }) => ({
          name,
          url: new URL(`/auth/oidc/${id}`, urls.self).href,
        })),
      });
    },
  });
};

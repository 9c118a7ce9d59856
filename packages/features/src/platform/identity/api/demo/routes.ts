/** The local demo's shortcuts. Only `perennial up` adds them, so they are no part of the API. */
import { demoTenant, tourFile } from '@perennial/domain/platform/demo/rules';
import { roles } from '@perennial/domain/scope/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { declareRoute } from '@perennial/service-kit/may-declare';
import type { Login } from '@perennial/store/platform/identity/port';
import type { Context } from 'hono';
import { answerWith, openedToken } from '../forward.ts';
import { refuseDeactivated } from '../refuse-deactivated.ts';
import { askingSession } from '../routes/asker.ts';
import type { AuthRoutes } from '../routes/auth-routes.ts';
import { openSession } from '../routes/oidc-session.ts';
import { admitVisitor, type DemoPeople, noDemo, readDemoFile } from './admit.ts';
import { codeDispenser } from './codes.ts';

type Handler = (c: Context<AppEnv>, people: DemoPeople) => Promise<Response>;

/** `dir` is the local stack's data folder. */
export const demoRoutes =
  (dir: string): AuthRoutes =>
  (app, deps) => {
    const { store, identity } = deps;
    const nextCode = codeDispenser(deps);
    const { logins } = store.identity;
    const add = (method: 'get' | 'post', name: string, handle: Handler): void => {
      const path = `/auth/demo/${name}`;
      declareRoute(app, method, path, { public: 'needs the secret of the demo’s link, on loopback' });
      app.on(method, path, (c) => handle(c, admitVisitor(c, dir, identity.origins)));
    };
    const requireDemoLogin = async (person: { email: string } | undefined): Promise<Login> => {
      const login = person && (await logins.byEmail(person.email));
      if (login?.tenant !== demoTenant) throw noDemo();
      await refuseDeactivated(store, login);
      return login;
    };

    add('get', 'tour', async (c) => c.json({ tour: readDemoFile(dir, tourFile) }));

    add('post', 'sign-in/:role', async (c, people) => {
      const role = roles.find((one) => one === c.req.param('role'));
      const { account } = await requireDemoLogin(role && people[role]);
      const response = await openSession(c, deps, { account, mfa: true });
      return answerWith(response, { token: openedToken(response) });
    });

    // Returns the demo signer's password and authenticator code. The signature itself is checked as always.
    add('post', 'credentials', async (c, people) => {
      const { session } = await askingSession(c, deps);
      const own = await logins.get(session.account);
      const person = Object.values(people).find(({ email }) => email === own?.email);
      const { account } = await requireDemoLogin(person);
      const secret = await identity.accounts.totpSecret(account);
      if (!person || secret === undefined) throw noDemo();
      return c.json({ password: person.password, totp: await nextCode(session, secret) });
    });
  };

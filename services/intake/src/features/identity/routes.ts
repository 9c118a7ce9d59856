import type { Routes } from '../../deps.ts';
import { acceptLinkRoute } from './routes/accept-link.ts';
import type { AuthRoutes } from './routes/auth-routes.ts';
import { meRoute } from './routes/me.ts';
import { oidcRoutes } from './routes/oidc.ts';
import { oidcExchangeRoute } from './routes/oidc-exchange.ts';
import { passkeyRegisterRoutes } from './routes/passkey-register.ts';
import { passkeySignInRoutes } from './routes/passkey-sign-in.ts';
import { passkeyRoutes } from './routes/passkeys.ts';
import { preferredChannelRoutes } from './routes/preferred-channel.ts';
import { identityProviderRoutes } from './routes/providers.ts';
import { sessionRoutes } from './routes/sessions.ts';
import { signInRoute } from './routes/sign-in.ts';
import { signOutRoute } from './routes/sign-out.ts';
import { twoFactorRoutes } from './routes/two-factor.ts';

export const signInRoutes: AuthRoutes[] = [
  acceptLinkRoute,
  signInRoute,
  twoFactorRoutes,
  signOutRoute,
  oidcRoutes,
  oidcExchangeRoute,
  passkeySignInRoutes,
  passkeyRegisterRoutes,
  passkeyRoutes,
];

export const identityRoutes: Routes[] = [
  sessionRoutes,
  meRoute,
  preferredChannelRoutes,
  identityProviderRoutes,
];

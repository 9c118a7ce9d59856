import type { Routes } from '../../api-deps.ts';
import { acceptLinkRoute } from './api/routes/accept-link.ts';
import type { AuthRoutes } from './api/routes/auth-routes.ts';
import { forgotPasswordRoute } from './api/routes/forgot-password.ts';
import { meRoute } from './api/routes/me.ts';
import { oidcRoutes } from './api/routes/oidc.ts';
import { oidcExchangeRoute } from './api/routes/oidc-exchange.ts';
import { passkeyRegisterRoutes } from './api/routes/passkey-register.ts';
import { passkeySignInRoutes } from './api/routes/passkey-sign-in.ts';
import { passkeyRoutes } from './api/routes/passkeys.ts';
import { passwordRoute } from './api/routes/password.ts';
import { portalCodeRoutes } from './api/routes/portal-code.ts';
import { preferredChannelRoutes } from './api/routes/preferred-channel.ts';
import { identityProviderRoutes } from './api/routes/providers.ts';
import { sentCodeRoutes } from './api/routes/sent-code.ts';
import { sessionRoutes } from './api/routes/sessions.ts';
import { signInRoute } from './api/routes/sign-in.ts';
import { signInOptionsRoute } from './api/routes/sign-in-options.ts';
import { signOutRoute } from './api/routes/sign-out.ts';
import { twoFactorRoutes } from './api/routes/two-factor.ts';

export const signInRoutes: AuthRoutes[] = [
  acceptLinkRoute,
  signInRoute,
  twoFactorRoutes,
  sentCodeRoutes,
  portalCodeRoutes,
  passwordRoute,
  forgotPasswordRoute,
  signInOptionsRoute,
  signOutRoute,
  oidcRoutes,
  oidcExchangeRoute,
  passkeySignInRoutes,
  passkeyRegisterRoutes,
  passkeyRoutes,
];

export const routes: Routes[] = [sessionRoutes, meRoute, preferredChannelRoutes, identityProviderRoutes];

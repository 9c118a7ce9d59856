export { ownPage } from './own-page.ts';
export { isLocked } from './refuse-locked.ts';
export { resetSecondFactor } from './reset-second-factor.ts';
export type { AuthRoutes } from './routes/auth-routes.ts';
export { openFor } from './routes/oidc-session.ts';

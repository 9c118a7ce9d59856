export { resetSecondFactor } from './reset-second-factor.ts';
export type { AuthRoutes } from './routes/auth-routes.ts';

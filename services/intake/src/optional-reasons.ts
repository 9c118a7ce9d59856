import { isOwnRegister, ownRecordRoutes } from '@perennial/domain/platform/reason/optional';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import type { Store } from '@perennial/features/store';
import type { AppEnv } from '@perennial/service-kit/app-env';
import type { Context, MiddlewareHandler } from 'hono';
import { matchedRoutes } from 'hono/route';

const changesOwnRecord = (c: Context): boolean => {
  const { method, path } = c.req;
  const ifMatch = c.req.header('If-Match');
  if (method === 'GET') return false;
  const register = /^\/v1\/registers\/([a-z-]+)(?:\/|$)/.exec(path)?.[1];
  // Callers add a row without a reason so that they cannot overwrite one. An ETag shows that they mean to.
  if (register)
    return isOwnRegister(register) && (method === 'DELETE' || (ifMatch ?? absentEtag) !== absentEtag);
  const route = matchedRoutes(c).find((one) => one.method !== 'ALL');
  return ownRecordRoutes.has(`${method} ${route?.path}`);
};

export const optionalReasons =
  ({ identity }: Store): MiddlewareHandler<AppEnv> =>
  async (c, next) => {
    if (changesOwnRecord(c) && (await identity.vendors.settings(c.var.scope.tenant)).optionalReasons)
      c.set('isReasonOptional', true);
    await next();
  };

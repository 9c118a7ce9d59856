import { randomUUID } from 'node:crypto';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import type { Context } from 'hono';

/** The same for a request that is repeated with its Idempotency-Key, and unique otherwise. */
export const requestKey = (c: Context<AppEnv>, body: unknown): string =>
  `request/${bodyHash([c.var.scope.actor.id, idempotencyKey(c) ?? randomUUID(), body])}`;

import { randomUUID } from 'node:crypto';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import type { Context } from 'hono';
import type { IntakeDeps } from '../../api-deps.ts';
import type { DeliveryDeps } from '../actions/deliver.ts';

export const tag = 'Dashboards';

const noWorker = (): Promise<never> =>
  Promise.reject(new DomainError('flow.unavailable', msg('service.jobFailed')));

export const biDeps = ({ store, now, runQueries = noWorker, urls }: IntakeDeps): DeliveryDeps => ({
  store,
  now,
  runQueries,
  consoleUrl: urls.console ?? urls.self,
});

/** The same for a request that is repeated with its Idempotency-Key, and unique otherwise. */
export const requestKey = (c: Context<AppEnv>, body: unknown): string =>
  `request/${bodyHash([c.var.scope.actor.id, idempotencyKey(c) ?? randomUUID(), body])}`;

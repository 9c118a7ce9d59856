/** What the routes of documents, training and surveys share. */

import type { Scope } from '@perennial/domain/scope/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { instant, model } from '@perennial/service-kit/response';
import type { Context } from 'hono';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { notifyOfDuties, syncAssignments } from '../actions/assign.ts';
import type { TrainingDeps } from '../actions/deps.ts';

export const trainingDeps = ({ store, now, urls }: IntakeDeps): TrainingDeps => ({
  store,
  now,
  consoleUrl: urls.console,
});

/** Identifies a request and its repeats. Without an Idempotency-Key, nothing is a repeat. */
export const requestOf = (c: Context<AppEnv>, body: unknown): string =>
  bodyHash([c.var.scope.actor.id, idempotencyKey(c) ?? crypto.randomUUID(), body]).slice(0, 32);

/** Assigns a document or course to its audience at once, instead of at the background job's next run. */
export const distribute = async (deps: IntakeDeps, scope: Scope, item: string): Promise<void> =>
  notifyOfDuties(trainingDeps(deps), scope, await syncAssignments(deps, scope, item));

export const stampSchema = z.object({ by: z.string(), at: instant, note: z.string().optional() });

export const audienceSchema = model('Audience', {
  staff: z.boolean(),
  customers: z.array(z.string()),
  roles: z.array(z.string()),
  people: z.array(z.string()),
});

import type { Change } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { addAction } from '@perennial/feature-kit/record/actions';
import type { View } from '@perennial/feature-kit/record/read-routes';
import type { App } from '@perennial/service-kit/app';
import type { z } from 'zod';
import type { Store } from '../../../store.ts';
import { problem as type } from '../records.ts';
import { requireStep, settled } from '../rules/steps.ts';
import { type Problem, stepNeeds } from '../rules.ts';
import { detailOf, problemSchema } from './view.ts';

type Step<Body> = {
  /** The last segment of the path, and the audit action. */
  name: keyof typeof stepNeeds;
  summary: string;
  body: z.ZodType<Body>;
  reason?: 'always';
  /** Checks the request, and returns the changed problem. It runs again if the problem changed meanwhile. */
  apply: (old: Problem, body: Body, scope: Scope) => Problem | Promise<Problem>;
};

const changesOf = (old: Problem, next: Problem): Change[] =>
  (['state', 'title', 'owner', 'workaround', 'statement', 'knownError'] as const)
    .map((field): Change => ({ path: `/${field}`, old: old[field] ?? null, new: next[field] ?? null }))
    .filter((change) => change.old !== change.new);

export const addStepRoute = <Body extends object>(app: App, store: Store, step: Step<Body>): void => {
  const view: View<Problem> = {
    schema: problemSchema,
    of: (problem, scope) => detailOf(store, problem, scope),
  };
  addAction(
    app,
    { type, records: store.problems, view },
    {
      ...step,
      async apply(old, body, scope) {
        requireStep(stepNeeds[step.name], old);
        const record = settled(await step.apply(old, body, scope));
        const reason = 'reason' in body ? String(body.reason) : undefined;
        return { record, action: step.name, reason, changes: changesOf(old, record) };
      },
    },
  );
};

import type { Change } from '@perennial/domain/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { canonicalText } from '@perennial/domain/signature/canonicalize';
import { findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import type { App } from '@perennial/service-kit/app';
import { route } from '@perennial/service-kit/route';
import type { z } from 'zod';
import type { Store } from '../../store.ts';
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
  const { name, summary, body: schema, reason: needsReason, apply } = step;
  route(app, {
    method: 'post',
    path: `/v1/problems/:no/${name}`,
    permission: 'problem.write',
    tag: tagOf(type),
    summary,
    body: schema,
    response: problemSchema,
    ...(needsReason && { reason: needsReason }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      let old = await findRecord(store.problems, scope, c.req.param('no') ?? '');
      const body = await readBody();
      const reason = 'reason' in body ? String(body.reason) : undefined;
      for (;;) {
        requireStep(stepNeeds[name], old);
        const [base, record] = [old, settled(await apply(old, body, scope))];
        let isCurrent = true;
        const stored = await store.problems.update(scope, base.no, (current) => {
          isCurrent = current.rev === base.rev;
          if (!isCurrent || canonicalText(current) === canonicalText(record)) return undefined;
          return { record, action: name, reason, changes: changesOf(base, record) };
        });
        old = stored ?? base;
        if (isCurrent) return respond(await detailOf(store, old, scope));
      }
    },
  });
};

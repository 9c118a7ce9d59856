/** Steps that the register judges by itself. */

import { randomUUID } from 'node:crypto';
import type { ChangeStep } from '@perennial/domain/delivery/change/rules';
import { changeStepBodies } from '@perennial/domain/delivery/change/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findChange, findOwnChange, tag } from './find.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

const stepRoute =
  <S extends z.ZodType>(
    name: 'verify' | 'rollback' | 'close' | 'assess',
    summary: string,
    body: S,
    stepOf: (given: z.output<S>) => ChangeStep,
  ): Routes =>
  (app, { store }) => {
    route(app, {
      method: 'post',
      path: `/v1/changes/:no/${name}`,
      permission: 'change.write',
      summary,
      tag,
      body,
      keyed: true,
      statuses: {
        200: 'The change',
        409: 'Not allowed in the current state. `allowed` lists the available steps',
      },
      response: changeSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope, receivedAt } = c.var;
        // What came of it somebody says of an upgrade, too.
        const find = name === 'assess' ? findChange : findOwnChange;
        const { no } = await find(store, scope, c.req.param('no'));
        const step = stepOf(await readBody());
        const id = `${name}:${scope.actor.id}:${idempotencyKey(c) ?? randomUUID()}`;
        const reason = 'reason' in step ? step.reason : undefined;
        const taken = await store.changes.step(scope, no, step, { id, at: receivedAt, reason });
        return respond(changeView(taken ?? (await findChange(store, scope, no))));
      },
    });
  };

const steps: Routes[] = [
  stepRoute(
    'verify',
    'Record verification results. The executor cannot verify',
    changeStepBodies.verify,
    ({ checks }) => ({
      name: 'verify',
      checks: checks.map(({ note, ...check }) => ({ ...check, ...(note === undefined ? {} : { note }) })),
    }),
  ),
  stepRoute(
    'rollback',
    'Record a rollback and its verification result',
    changeStepBodies.rollback,
    (given) => ({ name: 'rollback', ...given }),
  ),
  stepRoute('close', 'Close a change whose checks have all passed', changeStepBodies.close, () => ({
    name: 'close',
  })),
  stepRoute('assess', 'Record whether a change was effective', changeStepBodies.assess, (given) => ({
    name: 'assess',
    ...given,
  })),
];

export const changeStepRoutes: Routes = (app, deps) => {
  for (const add of steps) add(app, deps);
};

import { DomainError, invalidField } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { saveIntendedUse } from '../actions/intended-use.ts';
import { setRetired } from '../actions/retire.ts';
import { checkProduct, saveRequirements } from '../actions/save.ts';
import { addBody, editBody, intendedUseBody, type TestInput } from '../model.ts';
import { knownModules } from '../queries/known.ts';
import type { Requirement } from '../records.ts';
import { startersFor } from '../rules/starters.ts';
import { findRequirement } from './read.ts';
import { requirementSchema, savedSchema, tag } from './responses.ts';
import { requirementView, savedView } from './view.ts';

const permission = 'requirement.write';

export const writeRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const findEditable = async (scope: Scope, id: string): Promise<Requirement> => {
    const found = await findRequirement(store, scope, id);
    if (scope.customer && !found.customer)
      throw new DomainError('auth.forbidden', msg('requirement.ownOnly'));
    return found;
  };
  route(app, {
    method: 'post',
    path: '/v1/requirements',
    record: 'requirement/*',
    permission,
    summary: 'Add a requirement',
    description: 'A customer’s user adds one of that customer’s own, with manual tests only.',
    tag,
    body: addBody,
    statuses: { 201: 'The requirement, and any warnings' },
    response: savedSchema,
    handle: async (c, { readBody, respond }) => {
      const { product, ...given } = await readBody();
      const saved = await saveRequirements(deps, c.var.scope, {
        product,
        requirements: [given],
        mode: 'add',
        replaces: [],
      });
      return respond(savedView(product, saved), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/requirements/:id/edit',
    record: 'requirement/:id',
    permission,
    summary: 'Edit a requirement',
    description:
      '`tests` replaces the tests of the kinds that the caller may write. The vendor cannot lower the risk of a customer’s own requirement, and the customer’s owners are notified of its other changes.',
    tag,
    body: editBody,
    response: savedSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id, product, spec: old } = await findEditable(scope, c.req.param('id'));
      const { reason, removeTest, tests, ...given } = await readBody();
      if (removeTest && !old.tests.some((test) => test.id === removeTest))
        throw invalidField(
          '/removeTest',
          'unknown',
          msg('requirement.noSuchTest', { key: old.key, test: removeTest }),
        );
      const remaining = (all: TestInput[]): TestInput[] => all.filter((test) => test.id !== removeTest);
      const saved = await saveRequirements(deps, scope, {
        product,
        requirements: (stored) =>
          stored
            .filter((one) => one.id === id)
            .map(({ spec }) => ({
              ...spec,
              ...given,
              tests: removeTest ? remaining(tests ?? spec.tests) : tests,
            })),
        mode: 'edit',
        replaces: ['manual', 'junit', 'probe'],
        reason,
      });
      return respond(savedView(product, saved));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/requirements/adopt',
    permission,
    summary: 'Add the starter requirements',
    description: 'Those that exist, edited or retired, stay as they are.',
    tag,
    body: closed({ product: addBody.shape.product, dryRun: z.boolean().optional() }),
    response: savedSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { product, dryRun } = await readBody();
      if (scope.customer) throw new DomainError('auth.forbidden', msg('requirement.ownOnly'));
      const requirements = startersFor(await knownModules(store, scope));
      const saved = await saveRequirements(deps, scope, {
        product,
        requirements,
        mode: 'adopt',
        replaces: [],
        dryRun,
      });
      return respond({ ...savedView(product, saved), dryRun });
    },
  });
  for (const action of ['retire', 'reopen'] as const)
    route(app, {
      method: 'post',
      path: `/v1/requirements/:id/${action}`,
      record: 'requirement/:id',
      permission,
      summary: action === 'retire' ? 'Retire a requirement' : 'Put a retired requirement back in force',
      description: 'For a customer’s own requirement, only that customer may.',
      tag,
      body: closed({ reason: reasonText }),
      response: requirementSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope, receivedAt: at } = c.var;
        const found = await findEditable(scope, c.req.param('id'));
        const { reason } = await readBody();
        const saved = await setRetired(store, scope, found, { isRetired: action === 'retire', at, reason });
        return respond(requirementView(scope, saved ?? found));
      },
    });
  route(app, {
    method: 'put',
    path: '/v1/intended-uses',
    record: 'intended-use/*',
    permission,
    summary: 'Set the intended use of a product',
    description:
      'Staff set the product’s text. A customer’s user sets that customer’s own, which takes precedence.',
    tag,
    body: intendedUseBody,
    response: savedSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const body = await readBody();
      const warnings = await checkProduct(deps, scope, body.product);
      const intendedUse = await store.changeRequirements(scope, body.product, (writers) =>
        saveIntendedUse(deps, scope, body, writers),
      );
      return respond(savedView(body.product, { items: [], warnings, intendedUse }));
    },
  });
};

/** The routes of every standard record type. */

import { DomainError } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import { type StandardRecord, type StandardType, statesOf } from '@perennial/domain/platform/record/define';
import { applyUpdate, isOverdue, isOwnedBy } from '@perennial/domain/platform/record/lifecycle';
import { createBody, fieldsShape, updateBody } from '@perennial/domain/platform/record/schema';
import { addReadRoutes, findRecord, tagOf, type View } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import type { App } from '@perennial/service-kit/app';
import { localeOf } from '@perennial/service-kit/language';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../api-deps.ts';
import { standardTypes } from '../../record-types.ts';
import { standardRepository } from '../../store.ts';
import { checkReferences } from './api/references.ts';

const pascalCase = (name: string): string =>
  name.replaceAll(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());

const viewOf = (type: StandardType, now: () => number): View<StandardRecord> => ({
  schema: model(pascalCase(type.name), {
    no: z.string(),
    state: z.enum(statesOf(type)),
    customer: z.string().optional(),
    ...fieldsShape(type),
    ...(type.reminder && { overdue: z.boolean() }),
    openedAt: instant,
    openedBy: z.string(),
    closedAt: instant.optional(),
    outcome: z.string().optional().describe('The reason given when it was closed'),
    rev: z.number(),
  }),
  of: (record) => ({ ...record, overdue: isOverdue(type, record, now()) }),
});

const addStandardRoutes = (
  app: App,
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  type: StandardType,
  records: RecordRepository<StandardRecord>,
): void => {
  const view = viewOf(type, now);
  const [create, update] = [createBody(type), updateBody(type)];
  const [state = ''] = statesOf(type);
  const noun = type.labels.en.singular.toLowerCase();
  const shared = {
    method: 'post',
    permission: type.permissions.write,
    tag: tagOf(type),
    response: view.schema,
  } as const;
  addReadRoutes(app, type, records, view);
  route(app, {
    ...shared,
    path: `/v1/${type.path}`,
    summary: `Add one ${noun}`,
    description: `If an open one has the same ${type.unique?.join(', ')}, it is returned instead.`,
    body: create,
    statuses: { 201: `The ${noun}` },
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const values = await readBody();
      const owner = await checkReferences(store, scope, type, values);
      const record = await records.create(scope, {
        ...values,
        ...owner,
        state,
        openedAt: now(),
        openedBy: scope.actor.id,
      });
      return respond(await view.of(record, scope, localeOf(c)), 201);
    },
  });
  route(app, {
    ...shared,
    path: `/v1/${type.path}/:no`,
    permission: type.permissions.complete ?? type.permissions.write,
    record: `${type.name}/:no`,
    summary: `Update one ${noun}`,
    description: 'When it is closed, `reason` becomes its `outcome`.',
    body: update,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const found = await findRecord(records, scope, c.req.param('no') ?? '');
      const change = await readBody();
      const { state: next, reason: _, ...fields } = change;
      const isCompletion = next === 'done' && Object.keys(fields).length === 0;
      if (!may(scope, type.permissions.write) && !(isCompletion && isOwnedBy(type, found, scope.actor.id)))
        throw new DomainError('auth.forbidden', msg('record.ownOnly', { id: found.no }));
      await checkReferences(store, scope, type, change);
      await records.update(scope, found.no, (old) => applyUpdate(type, old, change, now()));
      const record = await findRecord(records, scope, found.no);
      return respond(await view.of(record, scope, localeOf(c)));
    },
  });
};

export const routes: Routes = (app, deps) => {
  for (const [collection, type] of standardTypes)
    addStandardRoutes(app, deps, type, standardRepository(deps.store, collection));
};

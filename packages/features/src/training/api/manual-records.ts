/** The small register of passed courses that roles stand on. */

import { overlapsPeriod } from '@perennial/domain/access/period';
import { rule } from '@perennial/domain/input/rule';
import type { TrainingRecord } from '@perennial/domain/people/roles';
import { registerId } from '@perennial/domain/register/schema';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { list, present } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { recordSchema } from './index.ts';

const instant = z.iso.datetime({ offset: true }).transform((iso) => Date.parse(iso));
const body = z
  .strictObject({
    person: registerId,
    course: registerId,
    version: z.string().trim().min(1).max(40),
    date: instant,
    expiresAt: instant,
  })
  .refine((record) => record.expiresAt > record.date, {
    path: ['expiresAt'],
    ...rule('input.afterFrom', { from: 'date' }),
  });
const query = z.strictObject({ person: registerId.optional() });

const view = (record: TrainingRecord) => present(recordSchema, record);

export const manualRecordRoutes: Routes = (app, { store, now }) => {
  const tag = 'People';
  route(app, {
    method: 'get',
    path: '/v1/training',
    permission: 'training.read',
    summary: 'List training records',
    tag,
    query,
    response: list(recordSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { person } = readQuery();
      const found = await store.identity.training.list(scope, person);
      const shown = found.filter(({ date, expiresAt }) => overlapsPeriod(scope, date, expiresAt));
      return respond({ items: shown.map(view) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/training',
    permission: 'training.write',
    summary: 'Record a completed training',
    tag,
    body,
    statuses: { 201: 'The record' },
    response: recordSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const record = await readBody();
      if (record.date > now())
        throw invalid([{ path: '/date', code: 'range', ...msg('person.trainingInFuture') }]);
      if (record.person === scope.actor.id)
        throw invalid([{ path: '/person', code: 'self', ...msg('person.ownTraining') }]);
      if (!(await store.registers.get(scope, 'people', record.person)))
        throw invalid([
          { path: '/person', code: 'unknown', ...msg('person.notFound', { person: record.person }) },
        ]);
      const recorded = { by: scope.actor.id, at: now() };
      return respond(view(await store.identity.training.add(scope, { ...record, recorded })), 201);
    },
  });
};

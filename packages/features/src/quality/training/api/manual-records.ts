/** The small register of passed courses that roles stand on. */

import { registerId } from '@perennial/domain/customers/register/schema';
import { rule } from '@perennial/domain/input/rule';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import { isoInstant } from '@perennial/domain/time/schema';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { list, present } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { recordAttendance } from '../actions/attendance.ts';
import { recordSchema } from './index.ts';

const body = z
  .strictObject({
    person: registerId,
    course: registerId,
    version: z.string().trim().min(1).max(40),
    date: isoInstant,
    expiresAt: isoInstant,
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
      const { person, course, date } = record;
      if (!(await store.registers.get(scope, 'people', record.person)))
        throw invalid([
          { path: '/person', code: 'unknown', ...msg('person.notFound', { person: record.person }) },
        ]);
      const [certificate] = await recordAttendance(
        { store, now },
        undefined,
        scope,
        { held: { at: date, path: '/date' }, course, attendees: [{ person, path: '/person' }] },
        { certificates: [{ ...record, recorded: { by: scope.actor.id, at: now() } }] },
      );
      if (!certificate) throw new Error(`The training of ${person} was not stored.`);
      return respond(view(certificate), 201);
    },
  });
};

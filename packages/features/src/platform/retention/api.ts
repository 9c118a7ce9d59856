/** How long deliveries, original mails and probe results are kept. */
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { maxDays, minDays, type RetentionKind, retentionKinds } from './rules.ts';

const tag = 'Retention';

const perKind = <T>(schemaOf: (kind: RetentionKind) => T): Record<RetentionKind, T> => ({
  deliveries: schemaOf('deliveries'),
  originalMails: schemaOf('originalMails'),
  probeResults: schemaOf('probeResults'),
});

const reasonBody = z.strictObject({ reason: reasonText });
const periodsBody = reasonBody.extend(
  perKind((kind) => z.number().int().min(minDays[kind]).max(maxDays).nullable().optional()),
);
const previewQuery = z.strictObject(
  perKind((kind) => z.coerce.number().int().min(minDays[kind]).max(maxDays).optional()),
);

const response = model('Retention', {
  periods: z.object(perKind(() => z.number().optional())),
  hold: z.object({ reason: z.string(), by: z.string(), at: instant }).optional(),
});

const previewSchema = model('RetentionPreview', {
  onHold: z.boolean(),
  items: z.array(z.object({ kind: z.enum(retentionKinds), removable: z.number(), protected: z.number() })),
});

export const routes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/retention',
    record: 'retention/:tenant',
    permission: 'retention.read',
    summary: 'Get the retention periods and the legal hold',
    tag,
    response,
    handle: async (c, { respond }) => respond(await store.retention.get(c.var.scope.tenant)),
  });
  route(app, {
    method: 'get',
    path: '/v1/retention/preview',
    permission: 'retention.read',
    summary: 'Count what a purge would delete',
    description: 'Uses the saved periods, unless others are given in days. Changes nothing.',
    tag,
    query: previewQuery,
    response: previewSchema,
    handle: async (c, { readQuery, respond }) => {
      const { tenant } = c.var.scope;
      const items = await store.retention.preview(tenant, readQuery());
      return respond({ items, onHold: (await store.retention.get(tenant)).hold !== undefined });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/retention',
    record: 'retention/:tenant',
    permission: 'retention.manage',
    summary: 'Change the retention periods',
    description:
      'In days. Null turns a period off, and one that is left out keeps its value. The purge runs daily.',
    tag,
    body: periodsBody,
    response,
    handle: async (c, { readBody, respond }) => {
      const { reason, ...changes } = await readBody();
      return respond(await store.retention.setPeriods(c.var.scope, changes, reason));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/retention/hold',
    permission: 'retention.hold',
    summary: 'Place a legal hold, which stops the purge',
    tag,
    body: reasonBody,
    response,
    handle: async (c, { readBody, respond }) =>
      respond(await store.retention.placeHold(c.var.scope, (await readBody()).reason)),
  });
  route(app, {
    method: 'post',
    path: '/v1/retention/release',
    permission: 'retention.hold',
    summary: 'Release the legal hold',
    tag,
    body: reasonBody,
    response,
    handle: async (c, { readBody, respond }) =>
      respond(await store.retention.releaseHold(c.var.scope, (await readBody()).reason)),
  });
};

import { notFound } from '@perennial/domain/errors';
import { restoreLines } from '@perennial/domain/platform/audit/bundle/verify';
import { nameRestore } from '@perennial/domain/platform/audit/restore';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { withSealKey } from '../actions/seal-key.ts';
import { auditVerificationSchema } from './responses.ts';

export const tag = 'Audit trail';

const question = z.strictObject({
  stream: z
    .string()
    .max(200)
    .optional()
    .describe('One record, such as `ticket/T-1001`. Default: the whole sealed log'),
  checkpoint: z
    .string()
    .max(2_000)
    .optional()
    .describe('An earlier signed checkpoint that the log must be consistent with'),
});

/** The whole log: what was sealed, by the tenant's own key. */
const verifyLog = async (deps: IntakeDeps, tenant: string, given: string | undefined) => {
  const { seals } = deps.store;
  const kept = given ?? (await deps.anchors?.newest(tenant));
  const { bad, restores, lostWith, ...finding } = await withSealKey(deps, tenant, (key) =>
    seals.verify(tenant, key, kept),
  );
  const named = { restores: restores.map(nameRestore), lostWith: lostWith && nameRestore(lostWith) };
  return { ok: bad === undefined, ...finding, ...named, notes: restoreLines(named), ...(bad ? { bad } : {}) };
};

const verifyStream = async ({ store }: IntakeDeps, tenant: string, stream: string) => {
  const { events, brokenAt, why = '' } = await store.audit.verify(tenant, stream);
  if (events === 0 && brokenAt === undefined) throw notFound(msg('audit.noEvents', { stream }));
  if (brokenAt === undefined) return { ok: true, events };
  return { ok: false, events, bad: { what: `${tenant}/${stream}/${brokenAt}`, why } };
};

export const auditRoutes: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/audit/checkpoint',
    permission: 'audit.read',
    summary: 'Get the newest signed audit checkpoint',
    description: 'A C2SP note. Keep it to verify later that the log was only appended to.',
    tag,
    statuses: { 200: 'The checkpoint', 404: 'Nothing has been sealed yet' },
    response: 'text/plain',
    handle: async (c) => {
      const { scope } = c.var;
      const note = await deps.store.seals.checkpoint(scope.tenant);
      if (!note) throw notFound(msg('audit.noCheckpoint'));
      return c.text(note);
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/audit/verify',
    permission: 'audit.read',
    summary: 'Verify one record’s hash chain, or the whole log',
    description: '`bad` names the first event that fails.',
    tag,
    query: question,
    statuses: { 200: 'The result, whether it passed or failed', 503: 'Sealing is not configured' },
    response: auditVerificationSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { stream, checkpoint } = readQuery();
      const finding =
        stream === undefined
          ? await verifyLog(deps, scope.tenant, checkpoint)
          : await verifyStream(deps, scope.tenant, stream);
      if (!finding.ok)
        await deps.store.securityEvents.record(scope, {
          kind: 'integrity-failure',
          detail: { what: stream ?? 'log' },
          gather: { by: stream ?? 'log', occurrences: 1 },
        });
      return respond(finding);
    },
  });
};

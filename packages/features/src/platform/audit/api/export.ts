import { registerId } from '@perennial/domain/customers/register/schema';
import { notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { requireCovered } from '@perennial/domain/platform/access/covered';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { withSealKey } from '../actions/seal-key.ts';
import { countEvents } from '../bundle/count.ts';
import { periodOf, periodPattern } from '../bundle/period.ts';
import { readableFiles } from '../bundle/readable.ts';
import { sendBundle } from '../bundle/send.ts';
import { storedSource } from '../bundle/stored-source.ts';
import { bundleFiles } from '../bundle/write.ts';

const question = z.strictObject({
  period: z
    .string()
    .regex(periodPattern, rule('input.period'))
    .describe('A year, quarter or month, such as 2026-Q3'),
  customer: registerId
    .optional()
    .describe(
      'Only this customer’s events. A customer owner always gets only those of their own organisation',
    ),
});

/** Whose events: a customer's owner reads its own only, and another's name is nobody's business. */
const customerFor = async (
  { store }: IntakeDeps,
  scope: Scope,
  asked: string | undefined,
): Promise<string | undefined> => {
  const customer = scope.customer ?? asked;
  if (customer === undefined) return;
  const known = asked === undefined || asked === customer;
  if (!known || !(await store.registers.get(scope, 'customers', customer)))
    throw notFound(msg('customer.notFound', { customer: asked ?? customer }));
  return customer;
};

export const auditExportRoute: Routes = (app, deps) => {
  route(app, {
    method: 'get',
    path: '/v1/audit/export',
    permission: 'audit.export',
    summary: 'Export an audit bundle',
    description: 'A .tar.gz that includes its own verifier.',
    tag: 'Audit trail',
    query: question,
    statuses: { 200: 'The bundle', 404: 'Nothing has been sealed yet', 503: 'Sealing is not configured' },
    response: 'application/gzip',
    handle: async (c, { readQuery }) => {
      const { scope } = c.var;
      const asked = readQuery();
      const { tenant } = scope;
      const { store } = deps;
      const customer = await customerFor(deps, scope, asked.customer);
      const source = await withSealKey(deps, tenant, (key) => storedSource(store.seals, tenant, key));
      if (!source) throw notFound(msg('audit.noCheckpoint'));
      const period = periodOf(asked.period);
      requireCovered(scope, period.name, Date.parse(period.from), Date.parse(period.to));
      const { from, to } = await store.seals.rangeOf(tenant, period);
      const about = { tenant, ...(customer === undefined ? {} : { customer }), period };
      const leaves = { from: Math.min(from, source.size), to: Math.min(to, source.size) };
      // Before anything leaves: whoever hangs up in the middle has a part of it all the same.
      await store.exports.note(scope, {
        what: 'audit-bundle',
        format: 'tar.gz',
        period: period.name,
        rows: await countEvents(source, leaves, customer),
        ...(customer === undefined ? {} : { customer }),
      });
      const files = bundleFiles(source, {
        ...about,
        leaves,
        ...(customer !== undefined && { refiled: await store.tickets.staffOnly(tenant) }),
        readable: await readableFiles(about),
      });
      return sendBundle(c, deps, ['audit', customer ?? tenant, period.name].join('-'), files);
    },
  });
};

import { waitsFor } from '@perennial/domain/platform/approval/quorum/rules';
import { approvalsQuery } from '@perennial/domain/platform/approval/schema';
import { blockingSeats } from '@perennial/domain/platform/approval/signers';
import { rolesOf } from '@perennial/domain/scope/rules';
import { localize } from '@perennial/messages/localize';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { ownerLinkOf } from '../link/url.ts';
import { readBasis } from './basis/read.ts';
import { findApproval, tag } from './find.ts';
import { gateOf } from './gates.ts';
import { approvalDetailSchema, approvalSchema } from './responses.ts';
import { approvalView } from './view.ts';

export const readRoutes: Routes = (app, { store, now, urls, master }) => {
  route(app, {
    method: 'get',
    path: '/v1/approvals',
    permission: 'approval.read',
    summary: 'List approvals, oldest first',
    description:
      '`waitingFor=me` keeps those that the caller can sign now, so a page may have fewer than `limit` items.',
    tag,
    query: approvalsQuery,
    response: page(approvalSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { waitingFor, limit, ...filter } = readQuery();
      const mine = waitingFor === 'me';
      const { items, nextCursor } = await store.approvals.list(scope, {
        limit,
        ...(mine ? { open: true } : {}),
        ...(filter.state === undefined ? {} : { state: filter.state }),
        ...(filter.subject === undefined ? {} : { subject: filter.subject }),
        ...(filter.cursor === undefined ? {} : { cursor: filter.cursor }),
      });
      const { actor } = scope;
      const shown = items.filter((record) => !mine || waitsFor(record, actor.id, rolesOf(actor), now()));
      return respond({
        items: shown.map((record) => approvalView(record, scope, urls, now())),
        ...(nextCursor ? { nextCursor } : {}),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/approvals/:no',
    permission: 'approval.read',
    summary: 'Get an approval with its given and missing signatures',
    tag,
    response: approvalDetailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findApproval(store, scope, c.req.param('no'));
      const signers = record.signatures.flatMap(({ by, onBehalfOf = by }) => [by.id, onBehalfOf.id]);
      const holders = await store.identity.grants.holders(scope.tenant, now(), record.customer);
      const unfillable = blockingSeats(record, holders, now());
      // Only a session has `roles`; the vendor has seen every API key.
      const isOwnersTurn =
        scope.actor.roles && scope.customer && waitsFor(record, scope.actor.id, ['customer-owner'], now());
      const signer = { store, master, now, consoleUrl: urls.console };
      const stale =
        record.state === 'pending' && (await gateOf(record.subject).whyStale?.(store, scope, record));
      return respond({
        ...approvalView(record, scope, urls, now(), await store.identity.accountChanges(scope, signers)),
        basis: await readBasis(store, scope, record),
        ownerUrl: isOwnersTurn ? await ownerLinkOf(signer, record, scope.actor.id) : undefined,
        ...(stale && { outdated: localize(stale, localeOf(c), surfaceOf(c)) }),
        ...(unfillable.length > 0 && { unfillable }),
      });
    },
  });
};

import { invalidField, notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { vendorOf } from '@perennial/domain/scope/rules';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { msg } from '@perennial/messages/message';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from '../../contract/api/index.ts';
import { papersOf } from '../queries/papers.ts';

const tag = 'Contracts';
const paper = model('ContractPaper', {
  no: z.string(),
  version: z.int(),
  name: z.string(),
  sha256: z.string(),
  openedAt: instant,
});

const body = z.strictObject({
  sha256: z.hash('sha256').describe('Of a file uploaded to `/v1/attachments`'),
  version: z.int().positive().optional().describe('The version that the paper confirms. Default: the newest'),
});

export const paperRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/papers',
    permission: 'fee.read',
    summary: 'List a contract’s signed papers',
    tag,
    response: list(paper),
    handle: async (c, { respond }) => {
      const { id } = await findContract(store, c.var.scope, c.req.param('id'));
      return respond({ items: await papersOf(store, c.var.scope, id) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/papers',
    permission: 'contract.write',
    summary: 'Attach a signed paper to a contract',
    tag,
    body,
    response: paper,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await findContract(store, scope, c.req.param('id'));
      const { sha256, version: asked } = await readBody();
      const { customer, version } = await findContract(store, scope, id, asked);
      const [file] = await store.attachments.describe(scope, [sha256]);
      if (!file) throw invalidField('/sha256', 'unknown', msg('attachment.notFound'));
      const draft = { contract: id, customer, version, sha256, name: file.name ?? sha256, openedAt: now() };
      const attached = await store.contractPapers.create(
        scope,
        draft,
        'attached',
        async (session, { no, tenant }) => {
          await store.jobs.queue(session, 'amendment-paper', { tenant, id: `${id}/${no}` });
          await store.jobs.wake(session, 'renewal', tenant);
        },
      );
      return respond(attached);
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/papers/:sha256',
    permission: 'fee.read',
    summary: 'Download a signed paper',
    tag,
    response: '*/*',
    handle: async (c) => {
      const { scope } = c.var;
      const { id } = await findContract(store, scope, c.req.param('id'));
      const found = (await papersOf(store, scope, id)).find(({ sha256 }) => sha256 === c.req.param('sha256'));
      const file = found && (await store.attachments.get(vendorOf(scope), found.sha256));
      if (!found || !file) throw notFound(msg('attachment.notFound'));
      return sendDownload(c, file.bytes, file.meta.type, found.name);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/contracts/:id/papers/remove',
    permission: 'contract.write',
    summary: 'Remove a paper that was attached by mistake',
    tag,
    body: z.strictObject({ no: z.string().max(40), reason: reasonText }),
    response: paper,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id } = await findContract(store, scope, c.req.param('id'));
      const { no, reason } = await readBody();
      const found = await store.contractPapers.update(scope, no, (old) =>
        old.isRemoved || old.contract !== id
          ? undefined
          : { record: { ...old, isRemoved: true }, action: 'removed', reason },
      );
      if (found?.contract !== id) throw notFound(msg('record.notFound', { id: no }));
      return respond(found);
    },
  });
};

import { notFound } from '@perennial/domain/errors';
import { vendorOf } from '@perennial/domain/scope/rules';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { msg } from '@perennial/messages/message';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { recordSchema } from '../../training/api/index.ts';
import { visibilityOf } from '../../training/queries/visible.ts';
import { confirmReading } from '../actions/confirm.ts';
import { readingBody } from '../model.ts';
import { bytesOf, findDocument, findRevision, textOf } from '../queries/content.ts';
import { asOf } from '../rules/steps.ts';
import { documentStates, documentTypes, stateOf } from '../rules.ts';
import { documentSchema, documentViewer, revisionSchema, revisionView, tag } from './responses.ts';

const query = z.strictObject({
  type: z.enum(documentTypes).optional(),
  state: z
    .enum(documentStates)
    .optional()
    .describe('Of the shown or the last revision. Default: all but discarded documents'),
});

export const readRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  const shared = { method: 'get', permission: 'document.read', tag } as const;
  route(app, {
    ...shared,
    path: '/v1/documents',
    summary: 'List controlled documents',
    description: 'A customer’s user gets the documents that are or were distributed to them.',
    query,
    response: list(documentSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { type, state } = readQuery();
      const { revisionsOf } = await visibilityOf(store, scope, now());
      const { items } = await store.documents.list(vendorOf(scope), { type });
      const views = items
        .map((one) => asOf(one, now()))
        .map((one) => ({ ...one, revisions: revisionsOf(one) }))
        .filter(({ revisions }) => revisions.length > 0)
        .map(await documentViewer(deps, scope, false));
      return respond({
        items: views.filter((one) =>
          state ? one.revisions.some((revision) => revision.state === state) : one.state !== 'discarded',
        ),
      });
    },
  });
  route(app, {
    ...shared,
    path: '/v1/documents/:no',
    record: 'document/:no',
    summary: 'Get one controlled document with its revisions',
    response: documentSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      return respond(
        (await documentViewer(deps, scope))(await findDocument(store, scope, c.req.param('no'), now())),
      );
    },
  });
  route(app, {
    ...shared,
    path: '/v1/documents/:no/revisions/:number',
    summary: 'Get one revision with its text',
    response: revisionSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const document = await findDocument(store, scope, c.req.param('no'), now());
      const revision = findRevision(document, c.req.param('number'));
      const text = await textOf(store, scope, document, revision);
      return respond({ ...revisionView(scope, revision), text });
    },
  });
  route(app, {
    ...shared,
    path: '/v1/documents/:no/revisions/:number/file',
    summary: 'Download the file of a revision',
    description:
      'The bytes are the signed ones. Unless the revision is in effect, the name starts with its state.',
    response: '*/*',
    handle: async (c) => {
      const { scope } = c.var;
      const { no, number } = c.req.param();
      const revision = findRevision(await findDocument(store, scope, no, now()), number);
      const { file } = revision.content;
      const bytes = file && (await bytesOf(store, scope, revision));
      if (!file || !bytes) throw notFound(msg('attachment.notFound'));
      const mark = revision.state === 'published' ? '' : `${stateOf(revision).toUpperCase()}-`;
      return sendDownload(c, bytes, file.type, `${mark}${no}-r${revision.number}-${file.name}`);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/documents/:no/read',
    permission: 'document.confirm',
    summary: 'Confirm that you have read the effective revision',
    tag,
    body: readingBody,
    response: recordSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const document = await findDocument(store, scope, c.req.param('no'), now());
      const { revision } = await readBody();
      return respond(await confirmReading(deps, scope, document, revision));
    },
  });
};

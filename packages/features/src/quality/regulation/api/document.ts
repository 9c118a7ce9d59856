import { notFound } from '@perennial/domain/errors';
import { findRecord, tagOf } from '@perennial/feature-kit/record/read-routes';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { documentDoneBody } from '../model.ts';
import { regulation } from '../records.ts';
import { regulationSchema } from './responses.ts';
import { withDueAt } from './view.ts';

export const documentDoneRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/regulations/:id/documents/:document/done',
    permission: regulation.permissions.write,
    summary: 'Mark a document as updated',
    description: 'Only the first confirmation is stored.',
    tag: tagOf(regulation),
    body: documentDoneBody,
    response: regulationSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt: at } = c.var;
      const { id, document } = c.req.param();
      const found = await findRecord(store.regulations, scope, id);
      const { note } = await readBody();
      const updated = await store.regulations.update(scope, id, (old) => {
        const target = old.documents.find((one) => one.id === document);
        if (!target) throw notFound(msg('regulation.noDocument', { id, document }));
        if (target.done) return undefined;
        const done = { at, by: scope.actor.id, note };
        const documents = old.documents.map((one) => (one === target ? { ...one, done } : one));
        return { record: { ...old, documents }, action: 'document-done', reason: note };
      });
      return respond(withDueAt(updated ?? found));
    },
  });
};

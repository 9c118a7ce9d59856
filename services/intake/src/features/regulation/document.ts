import { notFound } from '@perennial/domain/errors';
import { documentDoneBody } from '@perennial/domain/regulation/schema';
import { msg } from '@perennial/messages/message';
import { readBody } from '@perennial/service-kit/body';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../deps.ts';
import { findRegulation } from './find.ts';
import { regulationSchema } from './responses.ts';
import { regulationView, tag } from './view.ts';

export const documentDoneRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/regulations/:id/documents/:document/done',
    permission: 'change.write',
    summary: 'A document says what the regulation wants; the first answer stays as it is',
    tag,
    body: documentDoneBody,
    response: regulationSchema,
    handle: async (c) => {
      const { scope, receivedAt: at } = c.var;
      const { id, document: which } = c.req.param();
      await findRegulation(store, scope, id);
      const { note } = await readBody(c, documentDoneBody);
      const done = await store.regulations.documentDone(
        scope,
        { regulation: id, document: which },
        { at, note },
      );
      if (!done) throw notFound(msg('regulation.noDocument', { id, document: which }));
      return c.json(regulationView(done));
    },
  });
};

import { acknowledgeBody } from '@perennial/domain/contracts/change-notice/schema';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { foundNotice, tag } from './find.ts';
import { changeNoticeSchema } from './responses.ts';
import { noticeView } from './view.ts';

export const acknowledgeNoticeRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/change-notices/:no/acknowledge',
    permission: 'notice.acknowledge',
    summary: 'Acknowledge a change notice',
    description: 'By the customer, or by the vendor on its behalf. Only the first acknowledgement is stored.',
    tag,
    body: acknowledgeBody,
    statuses: { 200: 'The notice' },
    response: changeNoticeSchema,
    handle: async (c, { readBody, respond }) => {
      const no = c.req.param('no');
      const { scope, receivedAt: at } = c.var;
      foundNotice(no, await store.changeNotices.get(scope, no));
      const { note } = await readBody();
      const how = { at, ...(note === undefined ? {} : { note }) };
      return respond(noticeView(foundNotice(no, await store.changeNotices.acknowledge(scope, no, how))));
    },
  });
};

import { noticeKindOf } from '@perennial/domain/contracts/change-notice/periods';
import { announceBody } from '@perennial/domain/contracts/change-notice/schema';
import { changeRef } from '@perennial/domain/delivery/change/approval';
import { stepsFrom } from '@perennial/domain/delivery/change/machine';
import { changeRefusals } from '@perennial/domain/delivery/change/rules';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { giveNotice } from '@perennial/store/contracts/change-notice/give';
import type { Routes } from '../../../api-deps.ts';
import { changeNoticeSchema, noticeView } from '../../../contracts/change-notice/api/index.ts';
import { findOwnChange, tag } from './find.ts';

export const announceChangeRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/changes/:no/announce',
    permission: 'change.write',
    summary: 'Announce a change to the customer',
    description:
      'Starts the contract’s notice period, before whose end the change cannot begin. Repeating the request notifies nobody twice.',
    tag,
    body: announceBody,
    statuses: { 200: 'The notices', 409: 'The change has begun or was withdrawn' },
    response: list(changeNoticeSchema),
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt: now } = c.var;
      const record = await findOwnChange(store, scope, c.req.param('no'));
      await readBody();
      const { no, customer, sites, title, impact, risk, state } = record;
      if (customer === undefined || !stepsFrom(state).includes('withdraw'))
        throw new DomainError(
          'change.refused',
          msg('change.refused', { no, state, cause: changeRefusals.state }),
          {
            errors: [{ path: '', code: 'state', ...changeRefusals.state }],
          },
        );
      const { notices } = await giveNotice(store, scope, {
        subject: { type: 'change', id: no },
        content: changeRef(record).hash,
        kind: noticeKindOf(risk, undefined),
        title: { zh: title, en: title },
        impact,
        sites: sites.map((id) => ({ id, customer })),
        now,
      });
      return respond({ items: notices.map(noticeView) });
    },
  });
};

import { isAgent } from '@perennial/domain/desk/ticket/access';
import { replyReaders } from '@perennial/domain/platform/notice/subscribers';
import { route } from '@perennial/service-kit/route';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import type { Routes } from '../../../api-deps.ts';
import { ticketEntitlementView } from '../../../contracts/entitlement/api/index.ts';
import { filesOf } from '../queries/files.ts';
import { offerTo } from './action/offer.ts';
import { findTicket } from './find.ts';
import { ticketDetailSchema } from './responses.ts';
import { namesOf } from './views/names.ts';
import { approvalOf } from './views/pending-approval.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

export const showRoute: Routes = (app, { store, now, urls }) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no',
    record: 'ticket/:no',
    permission: 'ticket.read',
    summary: 'Get a ticket',
    tag: 'Tickets',
    response: ticketDetailSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { record } = await findTicket(store, scope, c.req.param('no'));
      const { assignee, plan, fix } = record;
      const [reader, entitlement, approval, files, names, contacts, offer] = await Promise.all([
        readerOf({ store, now }, scope, [record]),
        store.entitlements.ofTicket(scope, record.no),
        approvalOf(store, scope, record),
        filesOf(store, scope, record),
        namesOf(store, scope, [
          assignee,
          ...(plan?.nextSteps.map(({ owner }) => owner) ?? []),
          ...(fix?.checks.map(({ by }) => by) ?? []),
        ]),
        isAgent(scope) ? contactRowsOf(store, scope, record) : undefined,
        offerTo({ store, now }, scope, record),
      ]);
      return respond({
        ...ticketView(record, scope, { ...reader, approval }, urls),
        files,
        offer,
        replyReaders: contacts && replyReaders(contacts, record).map(({ name }) => name),
        names: Object.fromEntries(names),
        ...(entitlement ? { entitlement: ticketEntitlementView(entitlement) } : {}),
      });
    },
  });
};

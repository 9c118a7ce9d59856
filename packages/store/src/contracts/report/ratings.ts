/** The one query behind every satisfaction figure. */

import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import { type TicketHappening, ticketFact } from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import type { Rating } from '@perennial/domain/desk/ticket/satisfaction';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { notRefiled } from '../../desk/ticket/readers.ts';

type Owner = { tenant: string; customer?: string };

const fields = ['no', 'customer', 'contract', 'type', 'module', 'sources', 'level', 'openedAt'];
const projection = Object.fromEntries(fields.map((field) => [`record.${field}`, 1]));
const eventFields = {
  'no': 1,
  'event.kind': 1,
  'event.at': 1,
  'event.actor.kind': 1,
  'event.data.rating': 1,
};

const ofTickets = async (rows: Collections, owner: Owner, { from, to }: Period): Promise<Rating[]> => {
  const { tenant } = owner;
  const numbers = await rows.events.distinct('no', {
    ...owner,
    'event.data.rating': { $exists: true },
    'event.at': { $gte: from, $lt: to },
  });
  if (numbers.length === 0) return [];
  const found = await rows.events
    .find({ tenant, 'no': { $in: numbers }, 'event.kind': { $in: ['accepted', 'reopened'] } })
    .sort({ no: 1, seq: 1 })
    .project<{ no: string; event: TicketHappening }>(eventFields)
    .toArray();
  const streams = Map.groupBy(found, ({ no }) => no);
  const filter = {
    '_id': { $in: numbers.map((no) => tenantKey(tenant, no)) },
    'record.run': { $exists: false },
    'record.uncovered': { $exists: false },
    ...notRefiled,
  };
  const ratings = new Map<string, Rating>();
  // In this order, so that a ticket that is archived meanwhile is found.
  for (const collection of [rows.tickets, rows.archive])
    for await (const { record } of collection.find(filter, { projection })) {
      const { no: id, customer, contract } = record;
      const events = (streams.get(id) ?? []).map(({ event }) => event);
      const { rated, module, level } = ticketFact({ ...record, events }, to) ?? {};
      if (rated && rated.at >= from)
        ratings.set(id, { id, customer, contract: contract.id, module, level, ...rated });
    }
  return numbers.flatMap((no) => ratings.get(no) ?? []);
};

const ofSurveys = (rows: Collections, { tenant, customer }: Owner, { from, to }: Period): Promise<Rating[]> =>
  rows.surveys
    .aggregate<Rating>([
      { $match: { tenant, ...(customer !== undefined && { 'survey.customer': customer }) } },
      { $unwind: '$survey.invitations' },
      {
        $replaceWith: {
          id: '$survey.no',
          customer: '$survey.customer',
          contract: '$survey.contract',
          at: '$survey.invitations.answer.at',
          value: '$survey.invitations.answer.scores.overall',
        },
      },
      { $match: { at: { $gte: from, $lt: to } } },
      { $sort: { id: 1, at: 1, value: 1 } },
    ])
    .toArray();

export const ratingsIn = async (rows: Collections, scope: Scope, period: Period): Promise<Rating[]> => {
  const { tenant, customer } = scope;
  const owner = { tenant, ...(customer !== undefined && { customer }) };
  const [tickets, surveys, priced] = await Promise.all([
    ofTickets(rows, owner, period),
    ofSurveys(rows, owner, period),
    rows.contracts.distinct('id', { ...owner, 'contract.feeAdjustment.terms.metric': 'satisfaction' }),
  ]);
  // A fee formula is agreed on ticket ratings, and the vendor alone decides whom it surveys.
  const counted = surveys.filter(({ contract }) => !priced.includes(contract));
  return [...tickets, ...counted].filter(({ at }) => isWithinPeriod(scope, at));
};

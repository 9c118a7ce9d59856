/** Reads only the fields that the inbox needs, because whole tickets and runs are large. */

import { reportedState } from '@perennial/domain/contracts/credit/dispute';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Article } from '@perennial/domain/desk/article/rules';
import { openStates } from '@perennial/domain/desk/ticket/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { atOwnSites } from '@perennial/store/core/reach';
import { tenantKey } from '@perennial/store/core/tenant-key';
import { readTicketStaff } from '@perennial/store/customers/register/ticket-staff';
import { notOfMisfiled, ofSiteContact } from '@perennial/store/desk/ticket/readers';
import type { Head } from '../../../platform/lookup/queries/platform-entry.ts';
import type { Contact } from '../rules.ts';
import { lastMessageReader } from './last-messages.ts';
import { type TicketHead, ticketHeadReader } from './ticket-heads.ts';
import { undeliveredReader } from './undelivered.ts';

type Query = { scope: Scope; person: string | undefined; customer: string | undefined };

export type RunHead = Head &
  Pick<MigrationRecord, 'state' | 'author' | 'approvals' | 'isSignOffDue'> & { phase: string };

type WaitingSite = Required<
  Pick<SiteUpgrade, 'tenant' | 'customer' | 'upgrade' | 'site' | 'planHash' | 'task'>
>;

const fields = (...names: string[]): Record<string, string | 0> => ({
  _id: 0,
  ...Object.fromEntries(
    ['no', 'title', 'customer', 'site', ...names].map((name) => [name, `$record.${name}`]),
  ),
});

/** A customer's user reads only that customer's rows, whatever the query says. */
const within = ({ scope: { tenant, customer: own }, customer }: Query) => ({
  tenant,
  ...((own ?? customer) && { customer: own ?? customer }),
});

export const inboxReads = ({ rows, now }: StoreContext, ticketHeads = ticketHeadReader(rows)) => ({
  async tickets(query: Query): Promise<TicketHead[]> {
    const { person, scope } = query;
    const open = { ...within(query), state: { $in: [...openStates] } };
    // A ticket of somebody who has left is everybody's again.
    const colleagues = async (): Promise<string[]> =>
      [...(await readTicketStaff({ rows, now }, scope)).values()].flatMap(({ id, canWork }) =>
        canWork && id !== person ? id : [],
      );
    const mine = person !== undefined &&
      scope.customer === undefined && {
        $or: [{ assignee: { $nin: await colleagues() } }, { state: 'approving' }],
      };
    const closed = { ...within(query), state: 'closed', 'record.undelivered.since': { $exists: true } };
    const wanted = scope.customer === undefined ? [open, closed] : [open];
    return ticketHeads({
      tenant: scope.tenant,
      $and: [{ $or: wanted }, { ...ofSiteContact(scope), ...mine }],
    });
  },

  /** The sites that wait for a person's report. */
  manualSteps: (query: Query): Promise<WaitingSite[]> =>
    rows.siteUpgrades
      .find({ ...within(query), 'open': true, 'record.task': { $exists: true } })
      .project<WaitingSite>(fields('tenant', 'upgrade', 'planHash', 'task'))
      .toArray(),

  lastMessages: lastMessageReader(rows),

  undelivered: (query: Query, since: number) => undeliveredReader(rows)(within(query), since),

  /** `{customer}/{address}`, in lower case, of the addresses that only deactivated people have. */
  async endedAddresses(tenant: string, only?: string): Promise<Set<string>> {
    const keysOf = async (filter: object): Promise<string[]> => {
      const found = await rows.registers
        .find({ tenant, register: 'people', ...filter })
        .project<{ customer?: string; email?: string }>({ customer: 1, email: '$row.contacts.email' })
        .toArray();
      return found.flatMap(({ customer, email }) =>
        customer && email ? `${customer}/${email.toLowerCase()}` : [],
      );
    };
    const ended = await keysOf({ ...(only && { customer: only }), 'row.deactivatedAt': { $exists: true } });
    if (ended.length === 0) return new Set();
    const customer = { $in: ended.map((key) => key.split('/')[0]) };
    const active = new Set(await keysOf({ customer, 'row.deactivatedAt': { $exists: false } }));
    return new Set(ended.filter((key) => !active.has(key)));
  },

  /** The active people of one customer. */
  people: (tenant: string, customer: string): Promise<Contact[]> =>
    rows.registers
      .find({
        tenant,
        'register': 'people',
        customer,
        'row.deactivatedAt': { $exists: false },
      })
      .project<Contact>({
        _id: 0,
        id: 1,
        name: '$row.name',
        email: '$row.contacts.email',
        phone: '$row.contacts.phone',
      })
      .toArray(),

  /** Leaves out a mention once the person has written on its ticket. */
  async mentions(query: Query, since: number): Promise<(Head & { seq: number })[]> {
    const { tenant, actor } = query.scope;
    const found = await rows.events
      .find({ ...within(query), 'event.data.mentions': actor.id, 'event.at': { $gte: since } })
      .hint({ 'event.data.mentions': 1 })
      .toArray();
    if (found.length === 0) return [];
    const replies = await rows.events
      .find(
        {
          tenant,
          no: { $in: found.map(({ no }) => no) },
          'event.actor.id': actor.id,
          'event.kind': { $in: ['note-added', 'update-posted'] },
        },
        { projection: { no: 1, seq: 1 } },
      )
      .toArray();
    return found
      .filter(({ no, seq }) => !replies.some((reply) => reply.no === no && reply.seq >= seq))
      .map(({ no, seq, customer, event }) => ({
        no,
        seq,
        customer,
        title: oneLine(String(event.data.text || no), 120),
      }));
  },

  /** Of open tickets. A draft is for its author, or for the ticket's assignee if a key without a person saved it. */
  async replyDrafts(query: Query): Promise<(Head & { id: string; owner: string | undefined })[]> {
    const drafts = await rows.replyDrafts.find(within(query), { projection: { 'draft.text': 0 } }).toArray();
    if (drafts.length === 0) return [];
    const ids = drafts.map(({ tenant, no }) => tenantKey(tenant, no));
    const tickets = await rows.tickets
      .find({ _id: { $in: ids }, state: { $in: [...openStates] } })
      .project<Head & { assignee?: string }>(fields('assignee'))
      .toArray();
    const byNumber = new Map(tickets.map((ticket) => [ticket.no, ticket]));
    return drafts.flatMap(({ no, draft: { id, by } }) => {
      const ticket = byNumber.get(no);
      return ticket ? { ...ticket, id, owner: by.kind === 'person' ? by.id : ticket.assignee } : [];
    });
  },

  migrations: (query: Query): Promise<RunHead[]> =>
    rows.migrations
      .find({ ...within(query), open: true })
      .project<RunHead>(fields('state', 'phase', 'author', 'approvals', 'isSignOffDue'))
      .toArray(),

  /** An upgrade counts as blocked if one of its sites is. */
  async upgrades({ scope: { tenant }, customer }: Query): Promise<RunHead[]> {
    const runs = await rows.upgrades
      .find({ tenant, open: true })
      .project<RunHead>(fields('state', 'phase', 'author', 'approvals', 'isSignOffDue'))
      .toArray();
    if (runs.length === 0) return [];
    const sites = { tenant, upgrade: { $in: runs.map(({ no }) => no) }, ...(customer && { customer }) };
    const blocked = await rows.siteUpgrades.distinct('upgrade', { ...sites, state: 'blocked' });
    const involved = customer === undefined ? undefined : await rows.siteUpgrades.distinct('upgrade', sites);
    return runs
      .filter((run) => !involved || run.customer === customer || involved.includes(run.no))
      .map((run) => (blocked.includes(run.no) ? { ...run, state: 'blocked' } : run));
  },

  changes: (query: Query) =>
    rows.changeRecords
      .find({
        ...within(query),
        $or: [
          // The other changes follow a ticket or a run, which is listed itself.
          {
            state: { $in: ['open', 'approved', 'executing', 'verifying'] },
            'record.source.type': { $nin: ['ticket', 'migration', 'upgrade'] },
          },
          { 'record.effectiveness': { $exists: true }, 'record.effectiveness.result': { $exists: false } },
        ],
      })
      .project<Head & Pick<ChangeRecord, 'state' | 'author' | 'executor' | 'effectiveness'>>(
        fields('state', 'author', 'executor', 'effectiveness'),
      )
      .toArray(),

  articles: (tenant: string, through: string) =>
    rows.articles
      .find({
        tenant,
        $or: [
          { 'article.latest.state': 'in-review' },
          { 'article.reviewOn': { $lte: through }, 'article.published': { $type: 'object' } },
        ],
      })
      .project<Head & Pick<Article, 'owner' | 'reviewOn'> & { state: string }>({
        no: '$article.no',
        title: '$article.latest.content.title',
        state: '$article.latest.state',
        owner: '$article.owner',
        reviewOn: '$article.reviewOn',
      })
      .toArray(),

  messages: (tenant: string) =>
    rows.inbound
      .find({ tenant, state: 'triage' })
      .project<{ no: string; subject?: string; text: string; dueAt: number; reason: string }>({
        no: '$message.id',
        subject: '$message.subject',
        text: { $substrCP: ['$message.text', 0, 120] },
        dueAt: '$message.triage.dueAt',
        reason: '$message.triage.reason',
      })
      .toArray(),

  async approvals(query: Query): Promise<ApprovalRecord[]> {
    const filter = { ...within(query), ...(await notOfMisfiled(rows, query.scope)), open: true };
    return (await rows.approvals.find(filter).toArray()).map(({ record }) => record);
  },

  notices: async (query: Query) => {
    const waiting = { 'notice.acknowledged': { $exists: false }, 'notice.calledOff': { $exists: false } };
    const filter = { ...within(query), ...atOwnSites(query.scope, 'notice.sites'), ...waiting };
    return (await rows.changeNotices.find(filter).toArray()).map(({ notice }) => notice);
  },

  async disputedCredits(query: Query) {
    const found = await rows.credits.find({ ...within(query), 'credit.history.to': 'disputed' }).toArray();
    return found.filter(({ credit }) => reportedState(credit) === 'disputed');
  },
});

export type InboxReads = ReturnType<typeof inboxReads>;

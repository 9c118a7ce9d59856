/** Commands that change two tickets. Each half is idempotent, so repeating the command completes an interrupted one. */

import type { AnyEnvelope, Envelope } from '@perennial/domain/desk/ticket/commands/rules';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved, listLimits } from '@perennial/domain/desk/ticket/rules';
import { invalidField, isRefusal } from '@perennial/domain/errors';
import { contactsToNotify } from '@perennial/domain/platform/notice/subscribers';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { mergeKey } from '@perennial/store/desk/ticket/claim-merge';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import type { UseCaseDeps } from '../../../deps.ts';
import { withoutRemovedCc } from '../queries/removed-cc.ts';
import { earlierClocks } from './earlier-clocks.ts';
import { giveCommand } from './give-command.ts';
import { moveWork } from './move-work.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'command' | 'now'>;

const otherTicket = async ({ store }: Deps, scope: Scope, self: TicketRecord, no: string, path: string) => {
  if (no === self.no) throw invalidField(path, 'same', msg('ticket.sameTicket', { no }));
  const found = await store.tickets.get(scope, no);
  if (!found) throw invalidField(path, 'unknown', msg('ticket.notFound', { no }));
  return found;
};

/** The head of the other ticket's half. That is never refused for a changed plan, because the first half is applied. */
const secondHalfOf = ({ id, actor, receivedAt, requestId }: AnyEnvelope, no: string) => ({
  id: `${id}/${no}`,
  actor,
  receivedAt,
  requestId,
});

/** An archived ticket is read-only, so a link to it shows on one side only. */
export const linkTickets = async (
  deps: Deps,
  scope: Scope,
  ticket: TicketRecord,
  envelope: Envelope<'link'> | Envelope<'unlink'>,
): Promise<TicketRecord> => {
  const { record: other, archived } = await otherTicket(deps, scope, ticket, envelope.body.ticket, '/ticket');
  const { links = [] } = other;
  if (envelope.name === 'link' && !archived && links.length >= listLimits.links && !links.includes(ticket.no))
    throw invalidField(
      '/ticket',
      'tooMany',
      msg('ticket.listFull', { list: 'links', max: listLimits.links }),
    );
  const after = await giveCommand(deps, ticket, envelope);
  if (!archived)
    await giveCommand(deps, other, {
      ...secondHalfOf(envelope, ticket.no),
      name: envelope.name,
      body: { ticket: ticket.no },
    });
  return after;
};

/** Merges that form a circle would end all its tickets, so each is claimed first. */
const endDuplicate = async (deps: Deps, scope: Scope, source: TicketRecord, envelope: Envelope<'merge'>) => {
  const { tickets } = deps.store;
  const [{ no }, { into }] = [source, envelope.body];
  if (!(await tickets.claimMerge(scope, no, into)))
    throw invalidField('/into', 'merging', msg('ticket.mergeOpposite', { no, into }));
  return giveCommand(deps, source, envelope).catch(async (e: unknown) => {
    if (isRefusal(e)) await tickets.releaseKey(scope, mergeKey(no, into), into);
    throw e;
  });
};

/** The subscribers of the duplicate's site, who are asked to follow a ticket at another. */
const siteSubscribers = async ({ store }: Deps, scope: Scope, ticket: TicketRecord): Promise<string[]> =>
  contactsToNotify(await contactRowsOf(store, scope, ticket), ticket).flatMap(
    ({ register, subscribed, email }) =>
      register === 'sites' && subscribed && email ? email.toLowerCase() : [],
  );

/** Returns the ticket that has taken over. If the target was merged meanwhile, that is the one which it went into. */
const absorb = async (
  deps: Deps,
  scope: Scope,
  merged: TicketRecord,
  target: TicketRecord,
  envelope: Envelope<'merge'>,
): Promise<TicketRecord> => {
  const { no, title, tags = [], watchers = [], cc = [], requester, level, openedAt } = merged;
  const isSameSite = merged.site === target.site && sourceOf(target, 'site') !== 'unknown';
  const subscribers = isSameSite ? [] : await siteSubscribers(deps, scope, merged);
  const addresses = [requester.email?.toLowerCase() ?? [], cc, subscribers].flat();
  const running = merged.clocks.filter(({ name }) => merged.merged?.clocks?.includes(name));
  const own = target.requester.email?.toLowerCase();
  const absorbed = await giveCommand(deps, target, {
    ...secondHalfOf(envelope, no),
    name: 'absorb',
    body: {
      ticket: no,
      title,
      tags,
      watchers,
      cc: (await withoutRemovedCc(deps.store, target, addresses)).filter((address) => address !== own),
      details: {
        requestType: merged.requestType,
        fields: merged.fields,
        dataScope: merged.context.dataScope,
      },
      sla: { level, openedAt, clocks: await earlierClocks(deps, running, target) },
    },
  });
  const next = absorbed.merged && (await deps.store.tickets.get(scope, absorbed.merged.into));
  return next ? absorb(deps, scope, merged, next.record, envelope) : absorbed;
};

/** Returns the merged ticket. Its requester gets the target's mail from now on. */
export const mergeTickets = async (
  deps: Deps,
  scope: Scope,
  source: TicketRecord,
  envelope: Envelope<'merge'>,
): Promise<TicketRecord> => {
  const { into } = envelope.body;
  const { record: target } = await otherTicket(deps, scope, source, into, '/into');
  if (target.customer !== source.customer)
    throw invalidField('/into', 'otherCustomer', msg('ticket.mergeOtherCustomer', { no: into }));
  const isRepeat = source.merged?.into === into;
  if (!isRepeat && !isUnresolved(target))
    throw invalidField('/into', 'ended', msg('ticket.mergeEnded', { no: into }));
  const isUnreported = target.run !== undefined || target.uncovered || target.contract.id === '';
  if (!isRepeat && isUnreported && source.clocks.some(({ kind }) => kind === 'sla'))
    throw invalidField('/into', 'noSla', msg('ticket.mergeWithoutSla', { no: source.no, into }));
  const merged = isRepeat ? source : await endDuplicate(deps, scope, source, envelope);
  await moveWork(deps, merged, await absorb(deps, scope, merged, target, envelope), envelope);
  return merged;
};

/** The step of the `paging` workflow. All state is in the store, so a repeated or resumed step goes on where it was. */

import type { Person } from '@perennial/domain/customers/register/schema';
import {
  emailWaitMs,
  maxPagingMs,
  nextPageStep,
  type PageChannel,
  type Paging,
  pageChannelKinds,
  pageChannels,
  roundPauseMs,
} from '@perennial/domain/desk/paging/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { addressOn } from '@perennial/domain/platform/notice/channel';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { acknowledgeTicket } from './acknowledge.ts';
import { chainOf } from './chain.ts';
import { type PagingDeps, sendPage } from './send.ts';

/** The channels that the vendor has set up, each with the time that it allows for an acknowledgement. */
const waitsOf = async ({ channels }: Store, tenant: string): Promise<Map<PageChannel, number>> => {
  const waits = new Map<PageChannel, number>([['email', emailWaitMs]]);
  for (const channel of ['wecom', 'sms', 'voice'] as const) {
    const [first] = await channels.enabled(pageChannelKinds[channel], tenant);
    if (first) waits.set(channel, first.settings.ackWaitSeconds * 1000);
  }
  return waits;
};

const channelNames = { wecom: 'WeCom', sms: 'SMS', voice: 'voice', email: 'email' };

const statusOf = ({ round, people, attempts }: Paging): string => {
  const last = attempts.at(-1);
  if (!last || !people) return `Nobody acknowledged; round ${round} is next`;
  const place = `person ${people.indexOf(last.person) + 1} of ${people.length}`;
  return `Round ${round}, ${place}, ${channelNames[last.channel]}: ${last.result}. Waiting for an acknowledgement`;
};

const takeStep = async (
  deps: PagingDeps,
  scope: Scope,
  paging: Paging,
  ticket: TicketRecord | undefined,
): Promise<void> => {
  const { store, now } = deps;
  const { id, round } = paging;
  if (now() >= paging.startedAt + maxPagingMs) return store.pagings.end(scope, id, 'expired');
  const waits = await waitsOf(store, scope.tenant);
  const channelsOf = (person: Person | undefined): PageChannel[] =>
    person ? pageChannels.filter((channel) => waits.has(channel) && addressOn(person.contacts, channel)) : [];
  const people = paging.people ?? (await chainOf(deps, scope, ticket, (one) => channelsOf(one).length > 0));
  if (people.length === 0) {
    deps.logger.error({ tenant: scope.tenant, paging: id }, 'failed to page: nobody can be reached');
    return store.pagings.end(scope, id, 'nobody');
  }
  const found = await store.registers.ticketStaff(scope, people);
  const step = nextPageStep({ ...paging, people }, (one) => channelsOf(found.get(one)));
  const person = step && found.get(step.person);
  if (!step || !person)
    return store.pagings.advance(paging, { round: round + 1, nextAt: now() + roundPauseMs(round) });
  const sent = await sendPage(deps, { paging, ticket, person, channel: step.channel });
  const { waits: hasTime, deliveries = [], ...result } = sent;
  const nextAt = now() + (hasTime ? (waits.get(step.channel) ?? 0) : 0);
  await store.pagings.advance(paging, {
    round,
    people,
    nextAt,
    deliveries,
    attempt: { at: now(), round, ...step, ...result },
  });
};

export const pageNext = async (deps: PagingDeps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: `paging/${job.id}` };
  for (;;) {
    const paging = await store.pagings.get(job);
    if (!paging) return jobDone;
    const { subject, ended, nextAt } = paging;
    const waitMs = nextAt - now();
    if (!ended && waitMs > 0) return { status: statusOf(paging), waitMs };
    const ticket =
      subject.kind === 'ticket' ? (await store.tickets.get(scope, subject.id))?.record : undefined;
    if (!ended) {
      await takeStep(deps, scope, paging, ticket);
      continue;
    }
    // Here and not in the request, so that an acknowledgement counts even while the ticket's workflow is unavailable.
    if (ticket && ended.how === 'acknowledged' && ended.as)
      await acknowledgeTicket(deps, { ...scope, actor: { id: ended.by, ...ended.as } }, ticket, ended.at);
    await store.pagings.settle(job);
    return { status: `Ended: ${ended.how}` };
  }
};

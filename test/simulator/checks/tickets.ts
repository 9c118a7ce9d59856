/** Nothing that was accepted is lost or doubled, and one action sends a reader one mail. */
import { markersIn } from '../markers.ts';
import { isFollowUp } from '../perform/tally.ts';
import { call, listAll } from '../world/client.ts';
import { type Fault, founderOf, type Ticket, type Vendor, type World } from '../world/model.ts';
import type { Delivery, ListedTicket, TimelineEvent } from './shapes.ts';

const messageFaults = (world: World, { no, messages }: Ticket, events: readonly TimelineEvent[]): Fault[] =>
  [...messages].flatMap((word): Fault[] => {
    const marker = world.markers.get(word);
    if (!marker || marker.author.isErased || marker.principal?.isErased) return [];
    // `changes` also has the values that an event has replaced.
    const kinds = events
      .filter((event) => JSON.stringify({ ...event, changes: [] }).includes(word))
      .map(({ kind }) => kind);
    if (kinds.length > 0 && new Set(kinds).size === kinds.length) return [];
    const what = `${marker.typedInto} is ${kinds.length === 0 ? 'lost' : 'doubled'}`;
    return [
      { rule: 'integrity', what, detail: `${word} of step ${marker.step} is in ${no}'s events [${kinds}]` },
    ];
  });

const repeatedMail = (
  no: string,
  events: readonly TimelineEvent[],
  deliveries: readonly Delivery[],
): Fault[] => {
  const requestOf = new Map(events.map(({ seq, requestId }) => [seq, requestId]));
  // A receipt or a reminder belongs to no event, whatever its `seq` says.
  const mails = deliveries.filter(
    ({ id, channel, seq, event }) =>
      channel === 'email' &&
      !id.includes('/again-') &&
      requestOf.get(seq) &&
      events.some(({ kind }) => kind === event),
  );
  // An erasure removes the address.
  return [
    ...Map.groupBy(
      mails,
      ({ seq, address, recipient }) => `${address || recipient} for ${requestOf.get(seq)}`,
    ),
  ]
    .filter(([, same]) => same.length > 1)
    .map(([reader, same]) => ({
      rule: 'action',
      what: `one action sends a reader the mails ${same
        .map(({ event }) => event)
        .sort()
        .join(' and ')}`,
      detail: `${no}, events ${same.map(({ seq }) => seq)}: ${reader}`,
    }));
};

/** The oracle is the address: the mail server refuses the domain `.invalid`, whatever the product has recorded. */
export const unheardAnswer = (
  { no, state, turn }: Pick<ListedTicket, 'no' | 'state' | 'turn'>,
  events: readonly TimelineEvent[],
  deliveries: readonly Delivery[],
): Fault[] => {
  const answer = deliveries.find(
    (one) =>
      one.event === 'resolved' &&
      one.recipient === 'requester' &&
      one.address.endsWith('.invalid') &&
      one.state !== 'held',
  );
  const since = events.filter(({ seq }) => answer && seq > answer.seq);
  if (!answer || since.some(({ kind }) => ['delivery-settled', 'accepted', 'reopened'].includes(kind)))
    return [];
  const closesItself =
    since.some(({ data }) => data.by === 'silence') || (state === 'resolved' && turn !== 'reply');
  return closesItself
    ? [{ rule: 'action', what: 'a ticket closes by itself on an answer that nobody received', detail: no }]
    : [];
};

/** For the tickets with these numbers. */
export const conversationFaults = async (
  world: World,
  vendor: Vendor,
  numbers: readonly string[],
): Promise<Fault[]> => {
  const faults: Fault[] = [];
  for (const no of numbers) {
    const events = await listAll<TimelineEvent>(world, founderOf(vendor), `/v1/tickets/${no}/timeline`);
    const deliveries = await listAll<Delivery>(world, founderOf(vendor), `/v1/deliveries?ticket=${no}`);
    const ticket = vendor.tickets.get(no);
    faults.push(
      ...(ticket ? messageFaults(world, ticket, events) : []),
      ...repeatedMail(no, events, deliveries),
      ...unheardAnswer(
        await call<ListedTicket>(world, founderOf(vendor), `/v1/tickets/${no}`),
        events,
        deliveries,
      ),
    );
  }
  return faults;
};

/** Compares the list of all tickets with the tally. */
export const listFaults = (vendor: Vendor, listed: readonly ListedTicket[]): Fault[] => {
  const faults: Fault[] = [];
  const byNumber = new Map(listed.map((one) => [one.no, one]));
  for (const { no, customer, lacksModule, removedCc } of vendor.tickets.values()) {
    const found = byNumber.get(no);
    if (found?.customer !== customer)
      faults.push({
        rule: 'integrity',
        what: 'a ticket is lost',
        detail: `${no} of ${customer} is not listed as theirs`,
      });
    else if (lacksModule && found.sources.module === 'stated')
      faults.push({ rule: 'unknown', what: 'a module that nobody named is shown as stated', detail: no });
    for (const address of found?.cc?.filter((one) => removedCc.has(one)) ?? [])
      faults.push({ rule: 'readers', what: 'a removed address is in CC again', detail: `${no}: ${address}` });
  }
  const originals = listed.filter(
    ({ no, refiledFrom, description, title }) =>
      !refiledFrom &&
      !(vendor.tickets.get(no)?.isFollowUp ?? isFollowUp(description)) &&
      /^\S+ MK\d+$/.test(title),
  );
  for (const [word, same] of Map.groupBy(originals, ({ title }) => markersIn(title)[0]))
    if (same.length > 1)
      faults.push({
        rule: 'integrity',
        what: 'a ticket is doubled',
        detail: `${word}: ${same.map(({ no }) => no)}`,
      });
  return faults;
};

/** An erasure leaves their address under another name for a person to review. */
export const erasureFaults = async (
  world: World,
  vendor: Vendor,
  listed: readonly ListedTicket[],
): Promise<Fault[]> => {
  const faults: Fault[] = [];
  for (const { no, requester } of listed) {
    const erased = vendor.people.find(({ isErased, email }) => isErased && email === requester.email);
    if (!erased) continue;
    const review = `/v1/people/${erased.formerId ?? erased.id}/erase/review?state=open`;
    const items =
      erased.name === requester.name
        ? []
        : await listAll<{ record: string; kind: string }>(world, founderOf(vendor), review);
    if (!items.some(({ record, kind }) => record === `ticket/${no}` && kind === 'contact'))
      faults.push({
        rule: 'readers',
        what: 'a ticket shows an erased requester',
        detail: `${no}: ${requester.email}`,
      });
  }
  return faults;
};

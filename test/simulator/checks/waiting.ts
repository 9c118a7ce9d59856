/** Every open record waits for somebody who exists and can act, or for a timer. */
import { call, listAll, send } from '../world/client.ts';
import { type Fault, founderOf, type Person, type Vendor, type World } from '../world/model.ts';
import type { Approval, ListedTicket } from './shapes.ts';

const itemsOf = async <Item>(world: World, person: Person, path: string): Promise<Item[]> => {
  const { ok, json } = await send(world, person, path);
  return ok ? (json as { items: Item[] }).items : [];
};

/** The numbers of the records in anybody's own inbox. */
const inInboxes = async (world: World, { people }: Vendor): Promise<Set<string>> => {
  const numbers = new Set<string>();
  for (const person of people.filter(({ token }) => token))
    for (const view of ['mine', 'snoozed'])
      for (const { no } of await itemsOf<{ no: string }>(world, person, `/v1/inbox?view=${view}&limit=1000`))
        numbers.add(no);
  return numbers;
};

const ticketFaults = (
  vendor: Vendor,
  tickets: readonly ListedTicket[],
  inboxes: ReadonlySet<string>,
): Fault[] => {
  const isReachable = ({ no, customer }: ListedTicket): boolean => {
    const { addresses, isAlert } = vendor.tickets.get(no) ?? {};
    // Leaving one customer does not end an address on another's ticket.
    const present = vendor.people.filter(
      (one) => one.customer && (one.goneAt === undefined || (one.customer !== customer && !one.isErased)),
    );
    return present.some(
      (one) => addresses?.has(one.email) || (isAlert && one.customer === customer && one.isRepresentative),
    );
  };
  const waitsForNobody = (ticket: ListedTicket): boolean => {
    if (inboxes.has(ticket.no)) return false;
    // A resolved ticket closes by itself.
    return (
      ticket.turn === 'reply' ||
      (ticket.turn === 'customer' && ticket.state === 'waiting' && !isReachable(ticket))
    );
  };
  return tickets.filter(waitsForNobody).map(({ no, state, turn }) => ({
    rule: 'action',
    what: `a ticket in the state ${state} with the turn ${turn} is in nobody's inbox`,
    detail: no,
  }));
};

/** A ticket on which staff are working may be in nobody's own inbox, but then it is in the team's. */
const forgottenWork = async (
  world: World,
  vendor: Vendor,
  tickets: readonly ListedTicket[],
): Promise<Fault[]> => {
  const { items } = await call<{ items: { no: string }[] }>(
    world,
    founderOf(vendor),
    '/v1/inbox?view=open&limit=1000',
  );
  return tickets
    .filter(({ no, turn }) => turn === 'staff' && items.every((one) => one.no !== no))
    .map(({ no, state }) => ({
      rule: 'action',
      what: `a ticket in the state ${state} is not in the team's work`,
      detail: no,
    }));
};

const approvalFaults = async (
  world: World,
  vendor: Vendor,
  inboxes: ReadonlySet<string>,
): Promise<Fault[]> => {
  const pending = await listAll<Approval>(world, founderOf(vendor), '/v1/approvals?state=pending');
  const mails = await world.mailbox.all();
  const isMailed = ({ no }: Approval): boolean =>
    mails.some(
      ({ to, links }) =>
        links.some((link) => link.includes(`/hooks/approval/${vendor.id}/${no}/`)) &&
        vendor.people.some(({ email, goneAt }) => goneAt === undefined && to.includes(email)),
    );
  // Somebody with an account may be between two sessions.
  const isEverybodyIn = vendor.people.every(
    ({ account, token, goneAt }) => !account || token || goneAt !== undefined,
  );
  return pending
    .filter((one) => isEverybodyIn && !inboxes.has(one.no) && !one.deadline && !isMailed(one))
    .map(({ no, missing }) => ({
      rule: 'action',
      what: `an approval that lacks ${missing.map(({ role }) => role)} reaches nobody and never expires`,
      detail: no,
    }));
};

export const waitingFaults = async (
  world: World,
  vendor: Vendor,
  tickets: readonly ListedTicket[],
): Promise<Fault[]> => {
  const inboxes = await inInboxes(world, vendor);
  return [
    ...ticketFaults(vendor, tickets, inboxes),
    ...(await forgottenWork(world, vendor, tickets)),
    ...(await approvalFaults(world, vendor, inboxes)),
  ];
};

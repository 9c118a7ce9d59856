/** Steps that lead to a leak only in a certain order, which drawing routes at random seldom meets. */
import type { Json } from '../json.ts';
import { feesIn } from '../markers.ts';
import type { Step } from '../steps.ts';
import { relative } from '../times.ts';
import { founderOf, type Person, ticketIn } from '../world/model.ts';
import { mayChange } from './request.ts';
import { offered } from './scene.ts';
import { endedStates } from './suggestions.ts';
import { type Draw, recentMail, type Turn } from './turn.ts';

const request = ({ email }: Person, route: string, params: Record<string, string>, body: Json): Step => ({
  kind: 'request',
  by: email,
  route,
  params,
  body,
});

const openTickets = async ({ world, vendor }: Turn): Promise<{ no: string; customer: string }[]> =>
  (await offered({ world, person: founderOf(vendor) }, '/v1/tickets?limit=20'))
    .filter(({ state }) => !endedStates.includes(`${state}`))
    .map(({ no, customer }) => ({ no: `${no}`, customer: `${customer}` }));

export const mergeDuplicate: Draw = async (turn) => {
  const { dice, vendor } = turn;
  const byCustomer = Map.groupBy(await openTickets(turn), ({ customer }) => customer);
  const [duplicate, ...others] = dice.pick([...byCustomer.values()].filter(({ length }) => length > 1)) ?? [];
  const target = dice.pick(others);
  if (!duplicate || !target) return undefined;
  return request(founderOf(vendor), 'POST /v1/tickets/{no}/merge', { no: duplicate.no }, { into: target.no });
};

/** Mostly a ticket into which another was merged. */
export const refileToOtherCustomer: Draw = async (turn) => {
  const { dice, vendor } = turn;
  const merged = [...vendor.tickets.values()].filter(({ refiledAt }) => !refiledAt);
  const isTarget = (no: string): boolean => merged.some(({ successor }) => successor?.no === no);
  const open = await openTickets(turn);
  const ticket = dice.pick(dice.chance(20) ? open : open.filter(({ no }) => isTarget(no)));
  const customer = dice.pick(vendor.customers.filter(({ id }) => id !== ticket?.customer));
  const clerk = dice.pick(vendor.people.filter((one) => one.customer === customer?.id && !one.isErased));
  if (!ticket || !customer || !clerk) return undefined;
  const requester = { name: clerk.name, email: clerk.email };
  const body = { site: dice.pick(customer.sites) ?? '', requester, messages: [1] };
  return request(founderOf(vendor), 'POST /v1/tickets/{no}/refile', { no: ticket.no }, body);
};

/** Such as an owner's answer to the offer of a renewal. */
export const answerMailWithFee: Draw = async (turn) => {
  const { mail, person } =
    (await recentMail(turn, ({ subject, text }) => !ticketIn(subject) && feesIn(text).length > 0)) ?? {};
  const [quoting] = feesIn(mail?.text ?? '');
  if (!person?.customer || person.isErased || !quoting) return undefined;
  return { kind: 'mail', by: person.email, quoting, text: turn.dice.text(), cc: [] };
};

const mayLeave = (person: Person): boolean =>
  !person.customer && person.goneAt === undefined && mayChange(person.vendor, { id: person.id });

const managesKeys = ({ may }: Person): boolean => may?.includes('key.manage') === true;

/** By somebody who may leave, or for them. */
export const createKey: Draw = ({ dice, vendor }) => {
  const holder = dice.weighted(vendor.people.filter(mayLeave), (one) => (managesKeys(one) ? 6 : 1));
  if (!holder) return undefined;
  const body = { name: dice.text(), role: 'agent', expiresAt: relative('minute', 24 * 60) };
  return managesKeys(holder)
    ? request(holder, 'POST /v1/keys', {}, body)
    : request(founderOf(vendor), 'POST /v1/keys', {}, { ...body, person: holder.id });
};

export const deactivateKeyHolder: Draw = ({ dice, vendor }) => {
  const holder = dice.pick(vendor.keys.flatMap(({ holders }) => holders.filter(mayLeave)));
  const body = { reason: dice.text() };
  return holder && request(founderOf(vendor), 'POST /v1/people/{id}/deactivate', { id: holder.id }, body);
};

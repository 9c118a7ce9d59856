/** Sends a step's request to the API, and tallies its effect. */
import { randomUUID } from 'node:crypto';
import { checkOffer } from '../checks/offer.ts';
import { isObject, type Json, stringsIn, textAt } from '../json.ts';
import { isInternalField } from '../markers.ts';
import type { StepOf } from '../steps.ts';
import { type Reply, send } from '../world/client.ts';
import { founderOf, type Person, type Ticket, type Vendor, type World } from '../world/model.ts';
import { fillPath, type Operation, takes } from '../world/openapi.ts';
import {
  addressesIn,
  newTicket,
  noteFees,
  noteMarkers,
  noteSites,
  noteTicket,
  tallyAdoption,
  tallyCommand,
  tallyContacts,
  tallyKey,
  tallyPerson,
  tallyRefiling,
  ticketOf,
} from './tally.ts';

type RequestStep = StepOf<'request'>;
type Command = { command: string; body: Json | undefined };

/** `record` is the path of the record that the route acts on. `opened` is the ticket that it would open. */
type Subject = {
  record: string | undefined;
  customers: string[] | undefined;
  tickets: Ticket[];
  opened?: Ticket;
};

/** A route stands for one command, except for an action of several steps and a bulk command. */
const commandsOf = ({ route, body }: RequestStep): Command[] => {
  if (isObject(body) && Array.isArray(body.steps)) return body.steps as Command[];
  const command = route.endsWith('/tickets/bulk') ? textAt(body, 'action') : route.split('/').at(-1);
  return [{ command: command ?? '', body: isObject(body) && body.action && body.body ? body.body : body }];
};

const customerOfSite = ({ customers }: Vendor, site: string | undefined): string | undefined =>
  customers.find(({ sites }) => sites.includes(site ?? ''))?.id;

const subjectOf = async (
  world: World,
  person: Person,
  step: RequestStep,
  { path }: Operation,
): Promise<Subject> => {
  const { vendor } = person;
  const { route, params, body } = step;
  const template = /^\/v1\/[\w-]+\/\{\w+\}/.exec(path)?.[0];
  const record = template && fillPath(template, params);
  const numbers = path.startsWith('/v1/tickets/')
    ? [
        params.no ?? [],
        stringsIn(body).flatMap(({ field, text }) => (field === 'tickets' ? text : [])),
      ].flat()
    : [];
  const tickets: Ticket[] = [];
  for (const no of numbers)
    tickets.push(...[await ticketOf(world, vendor, no)].filter((one) => one !== undefined));

  const ofSite = customerOfSite(vendor, textAt(body, 'site'));
  if (ofSite && /\/tickets$|\/refile$/.test(route)) {
    const inherited =
      isObject(body) && body.requester ? [] : tickets.flatMap(({ addresses }) => [...addresses]);
    return { record, customers: [ofSite], tickets, opened: newTicket(ofSite, [...inherited, person.email]) };
  }
  if (template?.startsWith('/v1/customers/')) return { record, customers: [params.id ?? ''], tickets };
  const isReadable = record && tickets.length === 0 && world.operations.has(`GET ${template}`);
  const shown = isReadable ? (await send(world, founderOf(vendor), record)).json : undefined;
  const customer = textAt(shown, 'customer') ?? textAt(body, 'customer') ?? ofSite;
  return { record, customers: customer ? [customer] : undefined, tickets };
};

/** Comes before the request, because its response and its mail already have the text. */
const noteTyping = (
  world: World,
  author: Person,
  step: RequestStep,
  { customers, tickets, opened }: Subject,
): void => {
  const about = opened ? [opened] : tickets;
  for (const ticket of about) for (const address of addressesIn(step.body)) ticket.addresses.add(address);
  if (opened) noteSites(opened, step.body);
  noteFees(world, JSON.stringify(step.body ?? ''), author, customers);
  const clauses = stringsIn(isObject(step.body) ? step.body.otherClauses : undefined).map(({ text }) => text);
  for (const { command, body } of [...commandsOf(step), { command: '', body: { reason: step.reason ?? '' } }])
    for (const { field, text } of stringsIn(body)) {
      const isNote = textAt(body, 'visibility') === 'internal';
      const isInternal = !author.customer && (isNote || isInternalField(step.route, command, field));
      const place = step.route.includes(' /v1/tickets') ? `a ticket's ${command}` : step.route;
      noteMarkers(world, text, {
        author,
        typedInto: clauses.includes(text) ? 'a text clause' : `${place}.${field}`,
        isInternal,
        isForOwner: clauses.includes(text),
        customers,
        tickets: about,
      });
    }
};

const tallyPayment = (
  { customers }: Vendor,
  { route, body }: RequestStep,
  subject: Subject,
  { json }: Reply,
): void => {
  const payments = customers.find(({ id }) => subject.customers?.includes(id))?.payments;
  if (route.endsWith('/payments') && isObject(body))
    payments?.set(textAt(json, 'no') ?? '', Number(body.amount));
  if (route.endsWith('/payments/reverse')) payments?.delete(textAt(body, 'no') ?? '');
};

const tallyTickets = (
  person: Person,
  step: RequestStep,
  { tickets, opened }: Subject,
  { json }: Reply,
): void => {
  if (opened) {
    const [refiled] = tickets;
    if (refiled) tallyRefiling(person.vendor, refiled, opened);
    opened.sites.add(textAt(json, 'site') ?? '');
    opened.lacksModule = stringsIn(step.body).some(
      ({ field, text }) => field === 'unknown' && text === 'module',
    );
    opened.isAlert = textAt(step.body, 'type') === 'alert';
    opened.isForCompany = opened.isAlert && addressesIn(step.body).length === 0;
    if (person.customer) opened.openedBy = person.id;
    noteTicket(person.vendor, opened, textAt(json, 'no') ?? '');
    return;
  }
  if (step.route.endsWith('/preview')) return;
  const refused = step.route.endsWith('/bulk')
    ? (json as { items: { no: string; ok: boolean }[] }).items.filter(({ ok }) => !ok)
    : [];
  for (const ticket of tickets.filter(({ no }) => refused.every((one) => one.no !== no)))
    for (const { command, body } of commandsOf(step)) tallyCommand(person, ticket, command, body);
  // A reply that waits for the customer reopens a resolved ticket.
  const [answered] = /\/(actions|apply-reply)$/.test(step.route) ? tickets : [];
  if (answered && textAt(json, 'state') === 'waiting') tallyCommand(person, answered, 'reopen', undefined);
};

const tally = async (
  world: World,
  person: Person,
  step: RequestStep,
  subject: Subject,
  reply: Reply,
): Promise<void> => {
  const { vendor } = person;
  const { route, params, body } = step;
  tallyTickets(person, step, subject, reply);
  if (route.endsWith('/adopt')) await tallyAdoption(world, vendor, body, reply.json);
  const confirmed =
    route.endsWith('/confirm-outage') && vendor.tickets.get(textAt(reply.json, 'ticket') ?? '');
  if (confirmed) tallyCommand(person, confirmed, 'reopen', undefined);
  tallyPayment(vendor, step, subject, reply);
  if (route === 'POST /v1/keys') tallyKey(person, reply.json);
  if (route.endsWith(' /v1/contracts')) vendor.touched.add(`/v1/contracts/${textAt(body, 'id')}`);
  if (route.includes('/customers/{id}/people')) tallyContacts(vendor, params.id ?? '', reply.json);
  const changed = route.includes(' /v1/people/') ? params.id : params.person;
  if (changed) await tallyPerson(world, vendor, changed, route);
  const scores = route.endsWith('/surveys/{no}/answer') && isObject(body) ? body.scores : undefined;
  for (const customer of vendor.customers) {
    if (isObject(scores) && customer.id === person.customer)
      customer.surveyScores.set(`${params.no} ${person.email}`, Number(scores.overall));
    const isEntered =
      route.endsWith('/service-terms/confirm') && isObject(body) && (body.plan ?? body.includes);
    if (
      isEntered &&
      stringsIn(reply.json).some(({ field, text }) => field === 'customer' && text === customer.id)
    )
      customer.lacksTerms = false;
  }
};

export const performRequest = async (world: World, person: Person, step: RequestStep): Promise<Reply> => {
  const operation = world.operations.get(step.route);
  if (!operation) throw new Error(`The API has no route ${step.route}`);
  const subject = await subjectOf(world, person, step, operation);
  noteTyping(world, person, step, subject);
  const isKeyed = takes(operation, 'Idempotency-Key');
  const query = step.reason ? `?reason=${encodeURIComponent(step.reason)}` : '';
  const request = {
    method: operation.method,
    json: step.body,
    headers: { ...(isKeyed && { 'Idempotency-Key': randomUUID() }) },
  };
  const press = (): Promise<Reply> =>
    send(world, person, fillPath(operation.path, step.params) + query, request);
  const replies = await Promise.all(step.twice ? [press(), press()] : [press()]);
  const reply = replies.find(({ ok }) => ok) ?? (replies[0] as Reply);

  for (const path of [subject.record ?? [], subject.tickets.map(({ no }) => `/v1/tickets/${no}`)].flat())
    person.vendor.touched.add(path);
  if (reply.ok) await tally(world, person, step, subject, reply);
  else if (subject.record) await checkOffer(world, person, step, subject.record, reply);
  return reply;
};

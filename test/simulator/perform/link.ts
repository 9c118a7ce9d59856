/** A person opens a link from their mail, fills in its form and presses a button. */
import { lastingFaults } from '../checks/lasting.ts';
import { markersIn } from '../markers.ts';
import type { StepOf } from '../steps.ts';
import { type Reply, send } from '../world/client.ts';
import { type Form, formsIn } from '../world/forms.ts';
import { codeIn, type Mail } from '../world/mailbox.ts';
import {
  type Fault,
  type Person,
  type Ticket,
  ticketIn,
  type World,
  withSuccessors,
} from '../world/model.ts';
import { patienceFor } from './mail.ts';
import { noteMarkers, tallyCommand, ticketOf } from './tally.ts';

type LinkStep = StepOf<'link'>;
type Visit = { world: World; person: Person; link: string };
type Entries = Pick<LinkStep, 'button' | 'text' | 'score'>;

const submit = (
  { world, person, link }: Visit,
  form: Form,
  { button, text, score }: Entries,
): Promise<Reply> => {
  const body = form.isMultipart ? new FormData() : new URLSearchParams();
  const [name = '', value = ''] = button.split('=');
  const fields = [
    ...Object.entries(form.fixed),
    ...form.texts.map((field) => [field, text]),
    ...[...form.choices].map(([field, values]) => [field, values[(score - 1) % values.length]]),
    ...(name ? [[name, value]] : []),
  ];
  for (const [field = '', entry = ''] of fields) body.append(field, entry);
  return send(world, person, new URL(form.action ?? link, link).href, { method: 'POST', body });
};

/** An owner's decision needs the code that its button has mailed. */
const enterCode = async (visit: Visit, earlier: ReadonlySet<Mail>): Promise<Reply | undefined> => {
  const { world, person, link } = visit;
  const form = formsIn((await send(world, person, link)).text).find(({ texts }) => texts.includes('code'));
  if (!form) return undefined;
  const mail = await world.mailbox.find(
    person.email,
    (one) => !earlier.has(one) && Boolean(codeIn(one)),
    30_000,
  );
  if (mail) return submit(visit, form, { button: 'action=confirm', text: codeIn(mail) ?? '', score: 1 });
  world.report({ rule: 'action', what: 'a confirmation mails no code', detail: `${person.email}: ${link}` });
  return undefined;
};

const tallyLink = (
  person: Person,
  { hook, about, button, text, score }: LinkStep,
  ticket: Ticket | undefined,
): void => {
  const [name, value = ''] = button.split('=');
  if (hook === 'subscription') person.hasSubscribed = true;
  if (hook === 'survey')
    person.vendor.customers
      .find(({ id }) => id === person.customer)
      ?.surveyScores.set(`${about} ${person.email}`, score);
  if (!ticket) return;
  person.vendor.touched.add(`/v1/tickets/${ticket.no}`);
  if (hook === 'outage' && name) tallyCommand(person, ticket, 'correct', { [name]: value });
  if (hook !== 'ticket') return;
  for (const word of markersIn(text)) ticket.messages.add(word);
  tallyCommand(
    person,
    ticket,
    name === 'rating' ? 'accept' : value,
    name === 'rating' ? { rating: Number(value) } : {},
  );
};

/** After a refusal. */
const offerFaults = async ({ world, person, link }: Visit, { button, about }: LinkStep): Promise<Fault[]> => {
  const isOffered = formsIn((await send(world, person, link)).text).some(({ buttons }) =>
    buttons.includes(button),
  );
  const what = `a ticket's link offers ${button}, and refuses it`;
  return isOffered ? [{ rule: 'action', what, detail: `${about}: ${person.email}` }] : [];
};

/** The number of a link's record. A link ends with its secret, and those of a ticket have no number before it. */
export const subjectOfLink = (link: string, { subject }: Mail): string | undefined =>
  new URL(link).pathname.split('/').slice(4).at(-2) ?? ticketIn(subject);

/** The number of the follow-up, where a ticket's page says that the ticket is continued there. */
const followUpIn = (page: string): string | undefined =>
  page.includes('的后续问题在本工单中继续处理') ? /<p>(T-\d+) · /.exec(page)?.[1] : undefined;

/** Undefined if the mail has not arrived, or its page no longer has the button. */
export const performLink = async (
  world: World,
  person: Person,
  step: LinkStep,
): Promise<Reply | undefined> => {
  const { hook, about, button, text, twice } = step;
  const linkIn = (mail: Mail): string | undefined =>
    mail.links.find((one) => one.includes(`/hooks/${hook}/`) && subjectOfLink(one, mail) === about);
  const mail = await world.mailbox.find(person.email, (one) => Boolean(linkIn(one)), patienceFor(step));
  const link = mail && linkIn(mail);
  const page = link ? (await send(world, person, link)).text : '';
  const form = formsIn(page).find((one) => one.buttons.includes(button));
  if (!link || !form) return undefined;

  const no = followUpIn(page) ?? about;
  const named = /^T-\d+$/.test(no) ? await ticketOf(world, person.vendor, no) : undefined;
  // A merged ticket's link acts on the target.
  const ticket = named && withSuccessors(named).at(-1);
  const customers = person.customer ? [person.customer] : undefined;
  const typedInto = `the form of a ${hook} link`;
  noteMarkers(world, text, {
    author: person,
    typedInto,
    isInternal: false,
    customers,
    tickets: ticket ? [ticket] : [],
  });
  const visit = { world, person, link };
  const earlier = new Set(await world.mailbox.all());
  const reply = await submit(visit, form, step);
  if (twice) await submit(visit, form, step);
  if (reply.status < 400) tallyLink(person, step, ticket);
  else if (hook === 'ticket' && reply.status === 409)
    for (const fault of await lastingFaults(() => offerFaults(visit, step))) world.report(fault);
  return (hook === 'approval' && reply.status < 400 && (await enterCode(visit, earlier))) || reply;
};

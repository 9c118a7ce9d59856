/** Chooses what happens next. */
import { invitationIn } from '../perform/step.ts';
import type { Step } from '../steps.ts';
import { hasFreshCode, signIn } from '../world/accounts.ts';
import { send } from '../world/client.ts';
import { formsIn } from '../world/forms.ts';
import type { Mail } from '../world/mailbox.ts';
import type { Person, Vendor, World } from '../world/model.ts';
import type { Dice } from './dice.ts';
import { drawRequest, drawTicketCommand } from './request.ts';
import { isSigning, isTicketCommand, weightOf, writingRoutes } from './routes.ts';
import { offered } from './scene.ts';

type Turn = { world: World; dice: Dice; vendor: Vendor };
type Draw = (turn: Turn) => Promise<Step | undefined> | Step | undefined;

/** Who was refused which route, since their roles last changed. */
const refused = new Set<string>();
const refusalKey = ({ email, changedAt }: Person, route: string): string => `${email} ${changedAt} ${route}`;

export const noteRefusal = (person: Person, route: string): void =>
  void refused.add(refusalKey(person, route));

const otherRequest: Draw = ({ world, dice, vendor }) => {
  const routes = writingRoutes(world).filter((one) => !isTicketCommand(one) && !isSigning(one));
  const operation = dice.weighted(routes, (one) => weightOf(world, one));
  if (!operation) return undefined;
  const present = vendor.people.filter((one) => one.token && !refused.has(refusalKey(one, operation.route)));
  // The founder and the first lead do most of the work.
  const person = dice.weighted(present, (one) => (vendor.people.indexOf(one) < 2 ? 8 : 1));
  return person && drawRequest({ world, dice, person }, operation);
};

/** One of the newest mails that pass the test, with its recipient. */
const recentMail = async ({ world, dice, vendor }: Turn, test: (mail: Mail) => boolean) => {
  const received = (await world.mailbox.all())
    .filter(test)
    .flatMap((mail) =>
      vendor.people.filter(({ email }) => mail.to.includes(email)).map((person) => ({ mail, person })),
    );
  return dice.pick(received.slice(-12));
};

const ticketIn = ({ subject }: Mail): string | undefined => /T-\d+/.exec(subject)?.[0];

const colleagues = ({ dice, vendor }: Turn, { customer, email }: Person): string[] => {
  const others = vendor.people.filter(
    (one) => customer && one.customer === customer && one.email !== email && !one.isErased,
  );
  return dice.chance(20) ? [dice.pick(others)?.email ?? []].flat() : [];
};

const newMail: Draw = (turn) => {
  const { dice, vendor } = turn;
  const person = dice.pick(vendor.people.filter(({ customer, isErased }) => customer && !isErased));
  if (!person) return undefined;
  return {
    kind: 'mail',
    by: person.email,
    subject: dice.text(),
    text: dice.text(),
    cc: colleagues(turn, person),
  };
};

const replyByMail: Draw = async (turn) => {
  const { mail, person } = (await recentMail(turn, (one) => Boolean(ticketIn(one)))) ?? {};
  const replyTo = mail && ticketIn(mail);
  if (!person || !replyTo || person.isErased) return undefined;
  return { kind: 'mail', by: person.email, replyTo, text: turn.dice.text(), cc: colleagues(turn, person) };
};

const followLink =
  (hooks: RegExp): Draw =>
  async (turn) => {
    const { world, dice } = turn;
    const isWanted = (link: string): boolean => hooks.test(/\/hooks\/([\w-]+)/.exec(link)?.[1] ?? '');
    const { mail, person } = (await recentMail(turn, ({ links }) => links.some(isWanted))) ?? {};
    const link =
      mail && dice.weighted(mail.links.filter(isWanted), (one) => (one.includes('/subscription/') ? 1 : 12));
    if (!mail || !person || !link) return undefined;
    const buttons = formsIn((await send(world, person, link)).text).flatMap((form) => form.buttons);
    const button = dice.weighted(
      buttons.filter((one) => one !== 'action=confirm'),
      (one) => (one === 'action=reject' ? 1 : 5),
    );
    // A link ends with its secret. Those of a ticket have no number before it.
    const [, , hook = '', , ...record] = new URL(link).pathname.split('/');
    const about = record.at(-2) ?? ticketIn(mail);
    if (!button || !about) return undefined;
    return {
      kind: 'link',
      by: person.email,
      hook,
      about,
      button,
      text: dice.text(),
      score: dice.between(1, 5),
    };
  };

const signature: Draw = async ({ world, dice, vendor }) => {
  const person = dice.pick(vendor.people.filter((one) => one.token && hasFreshCode(one)));
  const no = person && dice.pick(await offered({ world, person }, '/v1/approvals?waitingFor=me'))?.no;
  if (!person || typeof no !== 'string') return undefined;
  return { kind: 'sign', by: person.email, approval: no, ...(dice.chance(10) && { objection: dice.text() }) };
};

const answeredInvitations = new WeakSet<Mail>();

const invitation: Draw = async (turn) => {
  const { mail, person } =
    (await recentMail(turn, (one) => Boolean(invitationIn(one)) && !answeredInvitations.has(one))) ?? {};
  if (!mail || !person) return undefined;
  answeredInvitations.add(mail);
  return person.token ? undefined : { kind: 'accept-invitation', by: person.email };
};

const triedAt = new WeakMap<Person, number | undefined>();

/** Somebody whose session has ended tries to sign in, once after each change to their account. It is not a step. */
export const signInAgain = async (world: World): Promise<void> => {
  for (const person of world.vendors.flatMap(({ people }) => people)) {
    const mayTry = !person.token && hasFreshCode(person) && person.goneAt === undefined;
    if (!mayTry || (triedAt.has(person) && triedAt.get(person) === person.changedAt)) continue;
    triedAt.set(person, person.changedAt);
    await signIn(world, person);
  }
};

const draws: [weight: number, draw: Draw][] = [
  [4_000, ({ world, dice, vendor }) => drawTicketCommand(world, dice, vendor)],
  [6_000, otherRequest],
  [150, newMail],
  [300, replyByMail],
  [700, followLink(/^(ticket|subscription|outage)$/)],
  [700, followLink(/^(approval|survey|document)$/)],
  [1_500, signature],
  [100, invitation],
  [10, () => ({ kind: 'wait', seconds: 6 })],
  [6, () => ({ kind: 'restart-worker' })],
];

export const drawStep = async (world: World, dice: Dice): Promise<Step> => {
  for (;;) {
    const vendor = dice.weighted(world.vendors, (one) => (one === world.vendors[0] ? 12 : 1));
    const draw = dice.weighted(draws, ([weight]) => weight)?.[1];
    const step = vendor && (await draw?.({ world, dice, vendor }));
    if (step)
      return step.kind === 'mail' || step.kind === 'link'
        ? { ...step, ...(dice.chance(6) && { twice: true }) }
        : step;
  }
};

/** Chooses what happens next. */
import { isObject } from '../json.ts';
import { subjectOfLink } from '../perform/link.ts';
import { invitationIn } from '../perform/step.ts';
import type { Step } from '../steps.ts';
import { hasFreshCode, signIn } from '../world/accounts.ts';
import { send } from '../world/client.ts';
import { formsIn } from '../world/forms.ts';
import type { Mail } from '../world/mailbox.ts';
import { type Person, ticketIn, type World } from '../world/model.ts';
import type { Operation } from '../world/openapi.ts';
import type { Dice } from './dice.ts';
import { drawRequest, drawTicketCommand } from './request.ts';
import { isSigning, isTicketCommand, weightOf, writingRoutes } from './routes.ts';
import { offered } from './scene.ts';
import {
  answerMailWithFee,
  createKey,
  deactivateKeyHolder,
  mergeDuplicate,
  refileToOtherCustomer,
} from './situations.ts';
import { type Draw, recentMail, type Turn } from './turn.ts';

const mayUse = async (world: World, person: Person, { permission }: Operation): Promise<boolean> => {
  person.may ??= ((await send(world, person, '/v1/me')).json as { may?: string[] }).may ?? [];
  return !permission || person.may.includes(permission);
};

/** Mostly by somebody to whom the console would show the button. */
const otherRequest: Draw = async ({ world, dice, vendor }) => {
  const routes = writingRoutes(world).filter((one) => !isTicketCommand(one) && !isSigning(one));
  const operation = dice.weighted(routes, (one) => weightOf(world, one));
  if (!operation) return undefined;
  const isByAnybody = dice.chance(3);
  const able: Person[] = [];
  for (const one of vendor.people)
    if (one.token && (isByAnybody || (await mayUse(world, one, operation)))) able.push(one);
  // The founder and the first lead do most of the work.
  const person = dice.weighted(able, (one) => (vendor.people.indexOf(one) < 2 && !isByAnybody ? 4 : 1));
  return person && drawRequest({ world, dice, person }, operation);
};

const extrasOf = ({ dice }: Turn) => (['quote', 'signature', 'file'] as const).filter(() => dice.chance(40));

const colleagues = ({ dice, vendor }: Turn, { customer, email }: Person): string[] => {
  const others = vendor.people.filter(
    (one) => customer && one.customer === customer && one.email !== email && !one.isErased,
  );
  return dice.chance(20) ? [dice.pick(others)?.email ?? []].flat() : [];
};

/** The product takes the first for an outage, and asks a person about the second. */
const alarms = ['系统挂了', '系统好像有点不对劲'];

const newMail: Draw = (turn) => {
  const { dice, vendor } = turn;
  const writers = vendor.people.filter(({ isErased }) => !isErased);
  const person = dice.weighted(writers, ({ id, customer }) => {
    if (!customer) return 1;
    return id ? 4 : 30;
  });
  if (!person) return undefined;
  return {
    kind: 'mail',
    by: person.email,
    subject: dice.chance(30) ? `${dice.pick(alarms)} ${dice.marker()}` : dice.text(),
    text: dice.text(),
    cc: colleagues(turn, person),
    extras: extrasOf(turn),
  };
};

const replyByMail: Draw = async (turn) => {
  const { mail, person } = (await recentMail(turn, (one) => Boolean(ticketIn(one.subject)))) ?? {};
  const replyTo = mail && ticketIn(mail.subject);
  if (!person || !replyTo || person.isErased) return undefined;
  const cc = [...mail.cc, ...colleagues(turn, person)];
  return { kind: 'mail', by: person.email, replyTo, text: turn.dice.text(), cc, extras: extrasOf(turn) };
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
      (one) => (['action=reject', 'action=reply'].includes(one) ? 1 : 5),
    );
    const [, , hook = ''] = new URL(link).pathname.split('/');
    const about = subjectOfLink(link, mail);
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
  const waiting = person && dice.pick(await offered({ world, person }, '/v1/approvals?waitingFor=me'));
  if (!person || !waiting) return undefined;
  const step = { kind: 'sign', by: person.email, approval: `${waiting.no}` } as const;
  const hasEmergencyPath =
    waiting.state === 'pending' && isObject(waiting.policy) && waiting.policy.breakGlass;
  if (hasEmergencyPath && dice.chance(60)) return { ...step, emergency: dice.text() };
  return { ...step, ...(dice.chance(10) && { objection: dice.text() }) };
};

const answeredInvitations = new WeakSet<Mail>();

const invitation: Draw = async (turn) => {
  const { mail, person } =
    (await recentMail(turn, (one) => Boolean(invitationIn(one)) && !answeredInvitations.has(one))) ?? {};
  if (!mail || !person) return undefined;
  answeredInvitations.add(mail);
  return person.token || !person.id ? undefined : { kind: 'accept-invitation', by: person.email };
};

const triedAt = new WeakMap<Person, number | undefined>();

/**
 * Somebody whose session has ended tries to sign in, once after each change to their account. It is not a step.
 * `mayWait`: for their next code, so that a round of checks finds them signed in.
 */
export const signInAgain = async (world: World, mayWait = false): Promise<void> => {
  for (const person of world.vendors.flatMap(({ people }) => people)) {
    const mayTry =
      person.account && !person.token && (mayWait || hasFreshCode(person)) && person.goneAt === undefined;
    if (!mayTry || (triedAt.has(person) && triedAt.get(person) === person.changedAt)) continue;
    triedAt.set(person, person.changedAt);
    await signIn(world, person);
  }
};

const draws: [weight: number, draw: Draw][] = [
  [4_500, ({ world, dice, vendor }) => drawTicketCommand(world, dice, vendor)],
  [6_000, otherRequest],
  [110, newMail],
  [150, replyByMail],
  [400, followLink(/^(ticket|subscription|outage)$/)],
  [700, followLink(/^(approval|survey|document)$/)],
  [1_500, signature],
  [100, invitation],
  [150, answerMailWithFee],
  [300, mergeDuplicate],
  [400, refileToOtherCustomer],
  [100, createKey],
  [70, deactivateKeyHolder],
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

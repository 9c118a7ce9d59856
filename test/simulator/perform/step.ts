import { setTimeout as sleep } from 'node:timers/promises';
import { performAccountStep } from '../accounts/perform.ts';
import { editStep, type Step } from '../steps.ts';
import { resolveTimes } from '../times.ts';
import { acceptInvitation, signIn } from '../world/accounts.ts';
import type { Reply } from '../world/client.ts';
import type { Mail } from '../world/mailbox.ts';
import { type Person, personWith, type World } from '../world/model.ts';
import { performLink } from './link.ts';
import { patienceFor, performMail } from './mail.ts';
import { countOutcome } from './outcomes.ts';
import { performRequest } from './request.ts';
import { performSigning } from './sign.ts';

type PersonStep = Extract<Step, { by: string }>;

export const invitationIn = ({ links }: Mail): string | undefined =>
  links.find((link) => /\/accept\b.*#/.test(link));

const act = async (world: World, person: Person, step: PersonStep): Promise<Reply | undefined> => {
  if (step.kind === 'mail') return performMail(world, person, step);
  if (step.kind === 'link') return performLink(world, person, step);
  if (step.kind === 'accept-invitation') {
    const mail = await world.mailbox.find(
      person.email,
      (one) => Boolean(invitationIn(one)),
      patienceFor(step),
    );
    return mail && acceptInvitation(world, person, invitationIn(mail) ?? '');
  }
  if (!person.token && person.account) await signIn(world, person);
  if (!person.token) return undefined;
  return step.kind === 'sign' ? performSigning(world, person, step) : performRequest(world, person, step);
};

const nameOf = (step: PersonStep): string => {
  if (step.kind === 'request') return step.route;
  return step.kind === 'link' ? `${step.hook} link, ${step.button}` : step.kind;
};

/** Returns the product's response, or undefined if the step has none or its person cannot take it. */
export const perform = async (world: World, step: Step): Promise<Reply | undefined> => {
  world.step += 1;
  if (step.kind === 'account') return performAccountStep(world, step);
  if (step.kind === 'wait') return sleep(step.seconds * 1_000, undefined);
  if (step.kind === 'restart-worker') return world.restartWorker().then(() => undefined);
  const person = personWith(world, step.by);
  const reply = person && (await act(world, person, editStep(step, resolveTimes)));
  if (reply) countOutcome(world, nameOf(step), reply);
  return reply;
};

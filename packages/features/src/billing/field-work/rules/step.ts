/** What the steps of remote sessions and visits have in common. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import { type Actor, type KeyRef, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { FieldWorkTranslate } from '../messages.ts';
import { type FieldWork, maxWorkMs, type TicketCommand } from '../rules.ts';

export type StepContext = {
  now: number;
  actor: Actor;
  actorName: string;
  /** The authorised API key that consents or signs for the actor. */
  key?: KeyRef | undefined;
  ticket: { title: string; openedAt: number; customerName: string; siteName: string };
  /** The name of the engineer after this step. */
  engineerName: string;
  /** Texts and times for the ticket's conversation, in the customer's language and the site's time zone. */
  t: FieldWorkTranslate;
  time: (at: number) => string;
};

/** `actor` and `at` default to the step's. */
export type ForTicket = TicketCommand & { actor?: Actor; at?: number };

export type Outcome<R> = { set: Partial<R>; send?: ForTicket[]; reason?: string };

export type Step<R extends { state: string }, Body> = {
  from: readonly R['state'][];
  apply: (old: R, body: Body, context: StepContext) => Outcome<R>;
};

export type Steps<R extends { state: string }, Bodies> = { [N in keyof Bodies]: Step<R, Bodies[N]> };

export const publicUpdate = (text: string): ForTicket => ({
  name: 'updates',
  body: { text, visibility: 'public' },
});

/** An internal note that mentions the engineer, who is then notified. */
export const noteTo = (engineer: string, text: string): ForTicket => ({
  name: 'updates',
  body: { text, visibility: 'internal', mentions: [engineer] },
  actor: systemActor,
});

/** The ticket counts one entry for each `source`, however often it is sent. */
export const logTime = ({ id }: FieldWork, from: number, to: number): ForTicket => ({
  name: 'log-work',
  body: { from, to, note: id, source: id },
});

/** Forms have no seconds, so a time within the minute of `earliest` counts as `earliest`. */
export const timeBetween = (
  given: number | undefined,
  earliest: number,
  { now, time }: StepContext,
  path = '/at',
): number => {
  if (given === undefined) return Math.max(now, earliest);
  if (given > now) throw invalidField(path, 'future', msg('fieldWork.inFuture'));
  if (given <= earliest - 60_000)
    throw invalidField(path, 'early', msg('fieldWork.tooEarly', { earliest: time(earliest) }));
  return Math.max(given, earliest);
};

export const endOfWork = (given: number | undefined, start: number, context: StepContext): number => {
  const end = timeBetween(given, start, context);
  if (end - start > maxWorkMs)
    throw invalidField('/at', 'tooLong', msg('fieldWork.tooLong', { days: maxWorkMs / 86_400_000 }));
  return end;
};

/** Applies an outcome, and queues its commands. Their ids come from the revision, so a repeat has the same ones. */
export const withOutcome = <R extends FieldWork>(
  old: R,
  { set, send = [] }: Outcome<R>,
  { actor, now }: StepContext,
): R => ({
  ...old,
  ...set,
  outbox: [
    ...old.outbox,
    ...send.map((one, i) => ({ actor, at: now, ...one, id: `${old.id}/${old.rev}/${i}` })),
  ],
});

/** @throws DomainError `record.illegalTransition` */
export const takeStep = <R extends FieldWork & { state: string }, Bodies, N extends keyof Bodies & string>(
  steps: Steps<R, Bodies>,
  name: N,
  old: R,
  body: Bodies[N],
  context: StepContext,
): Outcome<R> => {
  if (steps[name].from.includes(old.state)) return steps[name].apply(old, body, context);
  const allowed = Object.keys(steps).filter((one) => steps[one as N].from.includes(old.state));
  throw new DomainError('record.illegalTransition', msg('fieldWork.notNow', { id: old.id, step: name }), {
    allowed,
  });
};

/** How the customer's user acted. */
export const viaOf = (key: KeyRef | undefined): { via: 'portal' } | { via: 'key'; key: KeyRef } =>
  key ? { via: 'key', key } : { via: 'portal' };

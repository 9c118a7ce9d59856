/** Paging: calling one person after another, on one channel after another, until somebody acknowledges. */
import type { Coded } from '@perennial/messages/plain';
import type { NoticeChannel } from '../../platform/notice/rules.ts';
import type { Actor } from '../../scope/rules.ts';

export const pageChannels = ['wecom', 'sms', 'voice', 'email'] as const satisfies NoticeChannel[];
export type PageChannel = (typeof pageChannels)[number];

/** The kind of channel that a vendor sets up for each. */
export const pageChannelKinds = { wecom: 'wecom-app', sms: 'aliyun-sms', voice: 'aliyun-voice' } as const;

/** A P1 ticket by its number, or an unverified emergency in the triage inbox by its message's id. */
export type PageSubject = { kind: 'ticket' | 'triage'; id: string };

/** `sent` says that the provider took it, not that anybody saw or heard it. */
export const attemptResults = ['sent', 'limited', 'failed'] as const;

export type PageAttempt = Partial<Coded<'error'>> & {
  at: number;
  round: number;
  person: string;
  channel: PageChannel;
  result: (typeof attemptResults)[number];
};

/** `closed`: the ticket was resolved or cancelled. `nobody`: no member of staff can be reached. */
export const pageEndings = ['acknowledged', 'lowered', 'closed', 'expired', 'nobody'] as const;
export type PageEnding = (typeof pageEndings)[number];

export type Paging = {
  tenant: string;
  id: string;
  subject: PageSubject;
  title: string;
  startedAt: number;
  attempts: PageAttempt[];
  /** From 1. A round goes through everybody once. */
  round: number;
  /** The round's people in order, fixed when it begins, so that a handover does not restart it. */
  people?: string[];
  nextAt: number;
  /** `as` is set if the page itself was ended, and not by a command on its ticket. */
  ended?: { how: PageEnding; at: number; by: string; as?: Pick<Actor, 'kind' | 'role'> };
};

export const maxPagingMs = 24 * 3_600_000;
export const emailWaitMs = 300_000;

/** The pause after a round that nobody acknowledged: 10, 20, 40 and then 60 minutes. */
export const roundPauseMs = (round: number): number => Math.min(60, 5 * 2 ** round) * 60_000;

/**
 * The next person and channel of the round, or undefined at its end. `channelsOf` returns the channels that are set up and
 * on which the person has an address. Email is used only if nothing else went out to the person.
 */
export const nextPageStep = (
  { people = [], attempts, round }: Pick<Paging, 'people' | 'attempts' | 'round'>,
  channelsOf: (person: string) => readonly PageChannel[],
): { person: string; channel: PageChannel } | undefined => {
  const made = attempts.filter((attempt) => attempt.round === round);
  const last = made.at(-1);
  for (const person of people.slice(last ? people.indexOf(last.person) : 0)) {
    const rest = pageChannels.slice(person === last?.person ? pageChannels.indexOf(last.channel) + 1 : 0);
    const isReached = made.some((attempt) => attempt.person === person && attempt.result === 'sent');
    const channel = rest.find((one) => channelsOf(person).includes(one) && !(one === 'email' && isReached));
    if (channel) return { person, channel };
  }
  return undefined;
};

/** The id of the paging about an inbound message. */
export const messagePagingId = (message: string): string => `triage-${encodeURIComponent(message)}`;

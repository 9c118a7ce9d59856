/** A telephone call, put together from the phone system's events. They may repeat and arrive in any order. */

export type CallEvent = {
  event: 'newCall' | 'answer' | 'hangup';
  callId: string;
  direction: 'in' | 'out';
  from: string;
  to: string;
  /** The agent, as the phone system names them. */
  user?: string | undefined;
  answeringNumber?: string | undefined;
  cause?: string | undefined;
};

export type Call = Pick<CallEvent, 'direction' | 'from' | 'to'> & {
  tenant: string;
  id: string;
  /** The id of the channel. */
  source: string;
  startedAt: number;
  answeredAt?: number;
  agent?: string;
  endedAt?: number;
  cause?: string;
  /** Where an agent logged it. */
  ticket?: string;
};

export const callStates = ['ringing', 'talking', 'ended', 'missed'] as const;
export type CallState = (typeof callStates)[number];

/** A call whose end was never reported does not stay on the screen. */
const maxMs = { ringing: 10 * 60_000, talking: 4 * 3_600_000 };

export const withEvent = (
  call: Call,
  { event, user, answeringNumber, cause }: CallEvent,
  at: number,
): Call => {
  const isAnswered =
    event === 'answer' || (event === 'hangup' && Boolean(answeringNumber) && cause === 'normalClearing');
  const agent = event === 'answer' || call.direction === 'out' ? (user ?? answeringNumber) : undefined;
  return {
    ...(isAnswered && { answeredAt: at }),
    ...(agent && { agent }),
    ...(event === 'hangup' && { endedAt: at, ...(cause && { cause }) }),
    ...call,
  };
};

export const isMissed = ({ direction, endedAt, answeredAt, cause }: Call): boolean =>
  direction === 'in' && endedAt !== undefined && answeredAt === undefined && cause !== 'forwarded';

export const stateOf = (call: Call, now: number): CallState => {
  if (isMissed(call)) return 'missed';
  const state = call.answeredAt === undefined ? 'ringing' : 'talking';
  return call.endedAt === undefined && now - call.startedAt < maxMs[state] ? state : 'ended';
};

/** The customer's number; empty if it was withheld. */
export const remoteNumber = ({ direction, from, to }: Call): string => {
  const number = direction === 'in' ? from : to;
  return /\d/.test(number) ? number : '';
};

/** A remote session: requested, consented to, started and ended. It cannot start without consent. */
import type { z } from 'zod';
import type { Bodies, requestSession, sessionBodies } from '../model.ts';
import type { RemoteSession } from '../rules.ts';
import {
  endOfWork,
  logTime,
  noteTo,
  type Outcome,
  publicUpdate,
  type StepContext,
  type Steps,
  timeBetween,
  viaOf,
} from './step.ts';

export const request = (
  id: string,
  { tool, purpose }: z.output<typeof requestSession>,
  { t, actor, actorName }: StepContext,
): Outcome<RemoteSession> => ({
  set: { state: 'requested', tool, purpose, engineer: actor.id },
  send: [publicUpdate(t('update.sessionRequested', { id, engineer: actorName, tool, purpose }))],
});

export const sessionSteps: Steps<RemoteSession, Bodies<typeof sessionBodies>> = {
  'consent': {
    from: ['requested'],
    apply: ({ id, engineer }, _, { now, actor, actorName: name, key, t }) => ({
      set: { state: 'consented', consent: { name, ...viaOf(key), at: now, by: actor.id } },
      send: [noteTo(engineer, t('update.consented', { id, name }))],
    }),
  },
  'decline': {
    from: ['requested', 'consented', 'active'],
    apply: (old, _, { now, actorName: name, t }) => {
      const { id, engineer, startedAt } = old;
      const declined = { name, at: now };
      if (startedAt === undefined)
        return {
          set: { state: 'declined', declined },
          send: [noteTo(engineer, t('update.declined', { id, name }))],
        };
      return {
        set: { state: 'stopped', declined },
        send: [noteTo(engineer, t('update.withdrawn', { id, name }))],
      };
    },
  },
  'record-consent': {
    from: ['requested'],
    apply: ({ id }, { name, via, at }, context) => ({
      set: {
        state: 'consented',
        consent: {
          name,
          via,
          at: timeBetween(at, context.ticket.openedAt, context),
          by: context.actor.id,
          recordedBy: context.actorName,
        },
      },
      send: [publicUpdate(context.t('update.consentRecorded', { id, name, via, staff: context.actorName }))],
    }),
  },
  'start': {
    from: ['consented'],
    apply: ({ consent, openedAt }, { at }, context) => ({
      set: { state: 'active', startedAt: timeBetween(at, consent?.at ?? openedAt, context) },
    }),
  },
  'end': {
    from: ['active', 'stopped'],
    apply: (old, { summary, at }, context) => {
      const { t, time, now } = context;
      const { id, startedAt = now, declined } = old;
      // Time after the customer withdrew consent does not count.
      const latest = declined && Math.min(at ?? now, declined.at);
      const endedAt = endOfWork(latest ?? at, startedAt, context);
      return {
        set: { state: 'ended', endedAt, summary },
        send: [
          logTime(old, startedAt, endedAt),
          publicUpdate(t('update.sessionEnded', { id, from: time(startedAt), to: time(endedAt), summary })),
        ],
      };
    },
  },
  'cancel': {
    from: ['requested', 'consented'],
    apply: ({ id }, { reason }, { now, t }) => ({
      set: { state: 'cancelled', cancelled: { at: now, reason } },
      send: [publicUpdate(t('update.sessionCancelled', { id, reason }))],
      reason,
    }),
  },
};

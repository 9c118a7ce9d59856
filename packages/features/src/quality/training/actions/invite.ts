import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { formatInstant } from '@perennial/messages/format/time';
import { notify } from '@perennial/store/platform/notification/notify';
import { trainingMessages } from '../messages.ts';
import { invitationOf } from '../rules/invitation.ts';
import type { TrainingSession } from '../rules.ts';
import type { TrainingDeps } from './deps.ts';

/** Sends the session's current calendar event once: an invitation or update to those in it, a cancellation to the rest. */
export const sendInvitations = async (
  { store, now, consoleUrl }: TrainingDeps,
  caller: Scope,
  session: TrainingSession,
): Promise<TrainingSession> => {
  const { tenant, no, customer, state, sequence, invited, trainer, attendees, startsAt, minutes } = session;
  if (invited?.sequence === sequence || state === 'held') return session;
  const scope = vendorOf(caller);
  const current = state === 'planned' ? [trainer, ...attendees.map(({ person }) => person)] : [];
  const earlier = invited?.people ?? [];
  const people = await store.registers.getMany(scope, 'people', [
    ...new Set([trainer, ...current, ...earlier]),
  ]);
  // A session may be entered after it was held.
  const isOver = startsAt + minutes * 60_000 <= now();
  const organizer = people.get(trainer)?.contacts.email ?? 'training@perennial.invalid';
  const deliveries = notify({
    id: `training-session/${tenant}/${no}/${sequence}`,
    tenant,
    customer,
    event: 'reminder',
    needsAnswer: false,
    about: no,
    now: now(),
    to: [...people.values()]
      .filter(({ id }) => !isOver && (current.includes(id) || earlier.includes(id)))
      // Training is how a lost role is regained.
      .map((one) => ({ ...one, requiredRoles: [] }))
      // Calendar programs take invitations only by email, so it replaces the person's preferred channel.
      .map((one) => (one.contacts.email ? { ...one, preferredChannel: undefined } : one)),
    text: ({ id, locale, timeZone, contacts: { email } }) => {
      const t = trainingMessages(locale);
      const occasion = !current.includes(id) ? 'cancelled' : earlier.includes(id) ? 'updated' : 'invited';
      const words = {
        no,
        minutes,
        title: oneLine(session.title, 120),
        time: formatInstant(startsAt, timeZone),
        location: session.location ?? t(`method.${session.method}`),
        url: `${consoleUrl}/training/sessions/${no}`,
        trainer: people.get(trainer)?.name ?? trainer,
      };
      const method = occasion === 'cancelled' ? 'CANCEL' : 'REQUEST';
      return {
        subject: t(`mail.${occasion}.subject`, words),
        text: t(occasion === 'cancelled' ? 'mail.cancelled.text' : 'mail.invited.text', words),
        ...(email && { calendar: invitationOf(session, method, { organizer, attendee: email, now: now() }) }),
      };
    },
  });
  const updated = await store.trainingSessions.update(scope, no, (old) =>
    old.rev === session.rev
      ? {
          record: { ...old, invited: { sequence, people: isOver ? earlier : current } },
          action: 'invited',
          deliveries,
        }
      : undefined,
  );
  return updated ?? session;
};

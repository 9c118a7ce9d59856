/** Stores an answer, and opens the follow-up of a low score. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dayAt } from '@perennial/domain/time/china';
import { msg } from '@perennial/messages/message';
import { notify } from '@perennial/store/platform/notification/notify';
import { staffOrLeads } from '@perennial/store/platform/notification/recipients';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { surveyMessages } from '../messages.ts';
import { needsFollowUp, type Survey } from '../model.ts';
import type { Answer, SurveyInvitation } from '../rules.ts';

/** Why this person cannot answer now. */
export const refusalOf = (survey: Survey, person: string, now: number): DomainError | undefined => {
  const { no, closesAt, invitations } = survey;
  const invitation = invitations.find((one) => one.person === person);
  if (!invitation) return new DomainError('auth.forbidden', msg('survey.notInvited', { no }));
  if (invitation.answer)
    return new DomainError('survey.answered', msg('survey.answered', { date: dayAt(invitation.answer.at) }));
  return now < closesAt
    ? undefined
    : new DomainError('survey.closed', msg('survey.closed', { date: dayAt(closesAt) }));
};

const withInvitation = (old: Survey, person: string, fields: Partial<SurveyInvitation>): Survey => ({
  ...old,
  invitations: old.invitations.map((one) => (one.person === person ? { ...one, ...fields } : one)),
});

export const answerSurvey = (
  { store, now }: Pick<TrainingDeps, 'store' | 'now'>,
  scope: Scope,
  no: string,
  { via, scores, comment }: Omit<Answer, 'at'>,
): Promise<Survey | undefined> =>
  store.surveys.update(scope, no, (old) => {
    const [person, at] = [scope.actor.id, now()];
    const refusal = refusalOf(old, person, at);
    if (refusal) throw refusal;
    if (old.kind !== 'annual' && scores.value !== undefined)
      throw invalidField('/scores/value', 'unknown', msg('survey.annualOnly'));
    const key = personalKeyOf(scope);
    const answer: Answer = { at, via: key ? 'key' : via, key, scores, comment: comment || undefined };
    return { record: withInvitation(old, person, { answer }), action: 'answered' };
  });

/** Every user of the customer can read improvement actions, so the action names neither the person nor the comment. */
export const openFollowUps = async (
  { store, now, consoleUrl }: TrainingDeps,
  caller: Scope,
  survey: Survey,
): Promise<void> => {
  const { tenant, no, contract, customer, owner, invitations } = survey;
  const scope = vendorOf(caller);
  const answered = invitations
    .filter(({ answer }) => answer)
    .sort((a, b) => (a.answer?.at ?? 0) - (b.answer?.at ?? 0));
  for (const [i, invitation] of answered.entries()) {
    if (!needsFollowUp(survey, invitation)) continue;
    const { locale = 'zh-CN', name = customer } =
      (await store.registers.get(scope, 'customers', customer)) ?? {};
    const words = { no, position: i + 1, score: invitation.answer?.scores.overall ?? 0, customer: name };
    const dueOn = dayAt(now() + 7 * dayMs);
    const { no: followUp } = await store.improvements.create(scope, {
      contract,
      customer,
      owner,
      dueOn,
      what: surveyMessages(locale)('followUp.what', words),
      state: 'open',
      openedAt: now(),
      openedBy: scope.actor.id,
    });
    const deliveries = notify({
      id: `survey/${tenant}/${no}/${followUp}`,
      tenant,
      customer,
      event: 'reminder',
      about: no,
      now: now(),
      to: await staffOrLeads(store, scope, [owner]),
      text: ({ locale: own }) => ({
        subject: surveyMessages(own)('followUp.subject', words),
        text: surveyMessages(own)('followUp.text', {
          ...words,
          followUp,
          dueOn,
          url: `${consoleUrl}/surveys/${no}`,
        }),
      }),
    });
    await store.surveys.update(scope, no, (old) => ({
      record: withInvitation(old, invitation.person, { followUp }),
      action: 'followed-up',
      deliveries,
    }));
  }
};

/** Opens a survey, and sends each recipient a personal link. */
import { randomBytes } from 'node:crypto';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { invalid, invalidField } from '@perennial/domain/errors';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { notify } from '@perennial/store/platform/notification/notify';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { membersOf } from '../../training/queries/facts.ts';
import type { Survey, SurveySettings } from '../model.ts';
import { maxRecipients } from '../rules.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;

export const activePeopleOf = async (
  { store, now }: Deps,
  scope: Scope,
  customer: string,
): Promise<string[]> =>
  (await membersOf(store, scope, now(), { customer })).flatMap(({ id, deactivatedAt }) =>
    deactivatedAt ? [] : id,
  );

export const requireOfCustomer = (people: string[], active: string[], customer: string): void => {
  const errors = people.flatMap((person, i) =>
    active.includes(person)
      ? []
      : { path: `/people/${i}`, code: 'unknown', ...msg('training.notOfCustomer', { person, customer }) },
  );
  if (errors.length > 0) throw invalid(errors);
};

/** Returns the open survey of this contract and kind, if there is one. */
export const openSurvey = async (
  deps: Deps,
  scope: Scope,
  { contract, customer, kind }: Pick<Survey, 'contract' | 'customer' | 'kind'>,
  { people, openDays, lowScore, owner }: SurveySettings,
): Promise<Survey> => {
  const active = await activePeopleOf(deps, scope, customer);
  const recipients = people.length === 0 ? active : people.filter((id) => active.includes(id));
  if (recipients.length === 0)
    throw invalidField('/people', 'required', msg('survey.noRecipients', { customer }));
  if (recipients.length > maxRecipients)
    throw invalidField('/people', 'range', msg('survey.tooManyRecipients', { max: maxRecipients }));
  const openedAt = deps.now();
  return deps.store.surveys.create(scope, {
    contract,
    customer,
    kind,
    lowScore,
    owner,
    openedAt,
    closesAt: openedAt + openDays * dayMs,
    invitations: recipients.map((person) => ({ person, links: [] })),
  });
};

/** Sends the invitation once, and one reminder at half time to those who have not answered. */
export const sendLinks = async (
  { store, now, consoleUrl }: TrainingDeps,
  caller: Scope,
  survey: Survey,
): Promise<Survey> => {
  const { tenant, no, customer, openedAt, closesAt: expiresAt, sentAt, remindedAt } = survey;
  const isFirst = sentAt === undefined;
  const isDue =
    isFirst || (remindedAt === undefined && now() >= (Math.max(openedAt, sentAt) + expiresAt) / 2);
  if (!isDue || now() >= expiresAt) return survey;
  const scope = vendorOf(caller);
  const kind = isFirst ? 'survey' : 'surveyReminder';
  const waiting = survey.invitations.flatMap(({ person, answer }) => (answer ? [] : person));
  const people = await store.registers.getMany(scope, 'people', waiting);
  const secrets = new Map([...people.keys()].map((id) => [id, randomBytes(24).toString('base64url')]));
  // As a `letter`, the link is hidden from the staff who read the deliveries, and deleted once it is sent.
  const deliveries = [...people.values()].flatMap((person) => {
    const { id, name, timeZone } = person;
    const url = `${consoleUrl}/hooks/survey/${tenant}/${no}/${secrets.get(id)}`;
    return notify({
      id: `${kind}/${tenant}/${no}`,
      tenant,
      customer,
      event: kind,
      about: no,
      now: now(),
      to: [person],
      letter: { kind, name, url, expiresAt, timeZone },
    });
  });
  const updated = await store.surveys.update(scope, no, (old) => {
    if (old.rev !== survey.rev) return undefined;
    const invitations = old.invitations.map((one) => {
      const secret = secrets.get(one.person);
      return secret === undefined ? one : { ...one, links: [...one.links, textHash(secret)] };
    });
    const record = { ...old, invitations, ...(isFirst ? { sentAt: now() } : { remindedAt: now() }) };
    return { record, action: isFirst ? 'sent' : 'reminded', deliveries };
  });
  return updated ?? survey;
};

/** Stores who must read or learn what, and notifies each person of what has become due. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Person } from '@perennial/domain/customers/register/schema';
import { type Assignment, type Audience, isInAudience } from '@perennial/domain/delivery/distribution/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { dayAt } from '@perennial/domain/time/china';
import { notify } from '@perennial/store/platform/notification/notify';
import { effectiveOf, latestOf, stateOf } from '../../document/rules.ts';
import { trainingMessages } from '../messages.ts';
import { trainingFacts } from '../queries/facts.ts';
import { type Standing, standingsAt, type TrainingFacts } from '../rules/competence.ts';
import { isOwed } from '../rules.ts';
import type { TrainingDeps } from './deps.ts';

type Facts = TrainingFacts<Person>;
type Deps = Pick<TrainingDeps, 'store' | 'now'>;

/** An approved revision counts already, so that its first day is on record even if no worker runs then. */
const audiencesOf = ({ documents, courses }: Facts): [item: string, Audience][] => [
  ...documents
    .filter((one) => effectiveOf(one) || stateOf(latestOf(one)) === 'approved')
    .map(({ no, audience }): [string, Audience] => [no, audience]),
  ...courses.filter(({ retired }) => !retired).map(({ id, audience }): [string, Audience] => [id, audience]),
];

const isOpen = ({ periods }: Assignment): boolean => periods.at(-1)?.to === undefined;

/** A request stores this many at once, and leaves the rest to the background job. */
const perRequest = 25;

/** Opens and ends assignments, of one item or of all. Returns the facts with the new assignments. */
export const syncAssignments = async ({ store, now }: Deps, caller: Scope, only?: string): Promise<Facts> => {
  const [scope, at] = [vendorOf(caller), now()];
  const facts = await trainingFacts(store, scope, at, { item: only });
  const stored = new Map(facts.assignments.map((one) => [one.id, one]));
  const wanted = new Map(
    audiencesOf(facts)
      .filter(([item]) => item === (only ?? item))
      .flatMap(([item, audience]) =>
        facts.people
          .filter((member) => isInAudience(audience, member))
          .map(({ id: person, customer }) => [
            `${item}/${person}`,
            { item, person, ...(customer && { customer }) },
          ]),
      ),
  );
  const differing = [...new Set([...wanted.keys(), ...stored.keys()])].filter((id) => {
    const [old, next] = [stored.get(id), wanted.get(id)];
    return old && isOpen(old) ? !next || next.customer !== old.customer : next;
  });
  for (const id of differing.slice(0, only === undefined ? undefined : perRequest)) {
    const next = wanted.get(id);
    const saved =
      next && !stored.has(id)
        ? await store.assignments.create(scope, { id, ...next, periods: [{ from: at }], openedAt: at })
        : await store.assignments.update(scope, id, (old) => {
            const ended = old.periods.map((one) => ({ to: at, ...one }));
            if (!next) return { record: { ...old, periods: ended }, action: 'ended' };
            if (isOpen(old) && old.customer === next.customer) return undefined;
            const { customer: _, notified: __, ...kept } = old;
            return { record: { ...kept, ...next, periods: [...ended, { from: at }] }, action: 'reopened' };
          });
    if (saved) stored.set(id, saved);
  }
  return { ...facts, assignments: [...stored.values()] };
};

const aboutOf = ({ state, reason, revision, kind, record }: Standing): string =>
  [state === 'expiring' ? state : reason, kind === 'reading' ? revision : record?.id].join('/');

/** One message per person: when something becomes due or is about to expire, and weekly while it is overdue. */
export const notifyOfDuties = async (
  { store, now, consoleUrl }: TrainingDeps,
  scope: Scope,
  facts: Facts,
): Promise<void> => {
  const [{ tenant }, at] = [scope, now()];
  const assignments = new Map(facts.assignments.map((one) => [one.id, one]));
  const idOf = ({ item, person }: Standing): string => `${item}/${person}`;
  const news = standingsAt(facts, at, true).filter((one) => {
    const assignment = assignments.get(idOf(one));
    if (!assignment || !one.required || !(isOwed(one.state) || one.state === 'expiring')) return false;
    const { notified } = assignment;
    return notified?.about !== aboutOf(one) || (one.state === 'overdue' && notified.at + 7 * dayMs <= at);
  });
  const byPerson = Map.groupBy(news, ({ person }) => person);
  for (const person of facts.people) {
    const own = byPerson.get(person.id);
    if (!own) continue;
    // The same until the assignments are updated, so a crash in between sends nothing twice.
    const key = textHash(own.map((one) => `${idOf(one)}/${assignments.get(idOf(one))?.rev}`).join()).slice(
      0,
      24,
    );
    await store.deliveries.queue(
      notify({
        id: `training/${tenant}/${key}`,
        tenant,
        customer: person.customer,
        event: 'reminder',
        needsAnswer: false,
        about: own[0]?.item ?? '',
        now: at,
        // Training is how a lost role is regained.
        to: [{ ...person, requiredRoles: [] }],
        text: ({ locale }) => {
          const t = trainingMessages(locale);
          const lines = own.slice(0, 30).map(({ kind, state, item, title, revision = 0, dueOn, record }) =>
            t(`mail.line.${state === 'expiring' ? state : kind}`, {
              item,
              revision,
              title: oneLine(title, 120),
              date: dueOn ?? dayAt(record?.expiresAt ?? at),
            }),
          );
          const text = t('mail.due.text', {
            lines: lines.join('\n'),
            url: `${consoleUrl}/training?tab=mine`,
          });
          return { subject: t('mail.due.subject', { count: own.length }), text };
        },
      }),
    );
    for (const one of own)
      await store.assignments.update(scope, idOf(one), (old) => ({
        record: { ...old, notified: { at, about: aboutOf(one) } },
        action: 'notified',
      }));
  }
};

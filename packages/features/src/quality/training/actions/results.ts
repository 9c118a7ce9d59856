/** Records a session's attendance and scores. Whoever reaches the pass mark gets a training record. */

import { DomainError, invalid, invalidField } from '@perennial/domain/errors';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import type { TaughtRevision } from '@perennial/domain/platform/people/training/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dayAt, startOfDay } from '@perennial/domain/time/china';
import { dateAfter } from '@perennial/domain/time/duration';
import { msg } from '@perennial/messages/message';
import { type ControlledDocument, inEffectAt } from '../../document/rules.ts';
import type { SessionResults } from '../model.ts';
import { trainingFacts } from '../queries/facts.ts';
import { standingsAt } from '../rules/competence.ts';
import { type TrainingSession, versionAt } from '../rules.ts';
import { type Attendance, checkAttendance, recordAttendance } from './attendance.ts';
import type { TrainingDeps } from './deps.ts';
import { drawsOf, requirePlanned } from './schedule.ts';

const taughtOf = (
  document: ControlledDocument,
  { startsAt, upcoming }: TrainingSession,
): TaughtRevision[] => {
  const approved = document.revisions.findLast(
    ({ submission }) => (submission?.approval?.at ?? Infinity) <= startsAt,
  );
  const revision = upcoming ? approved : inEffectAt(document, startsAt);
  return revision ? [{ no: document.no, revision: revision.number, hash: revision.content.sha256 }] : [];
};

const attendanceOf = ({ startsAt, course }: TrainingSession, results: SessionResults): Attendance => ({
  held: { at: startsAt, path: '' },
  course,
  attendees: results.map(({ person }, i) => ({ person, path: `/results/${i}/person` })),
});

const requireComplete = ({ attendees }: TrainingSession, results: SessionResults): void => {
  const people = attendees.map(({ person }) => person);
  const errors = [
    ...results.flatMap(({ person }, i) => {
      const path = `/results/${i}/person`;
      const isFirst = results.findIndex((one) => one.person === person) === i;
      return people.includes(person) && isFirst
        ? []
        : { path, code: 'unknown', ...msg('training.notAttendee', { person }) };
    }),
    ...people
      .filter((person) => !results.some((one) => one.person === person))
      .map((person) => ({ path: '/results', code: 'required', ...msg('training.noResult', { person }) })),
  ];
  if (errors.length > 0) throw invalid(errors);
};

/** @throws DomainError if the caller cannot record these results now. */
export const checkResults = (
  scope: Scope,
  found: TrainingSession,
  results: SessionResults,
  now: number,
): void => {
  const { no, startsAt } = found;
  requirePlanned(found);
  if (startsAt > now) throw new DomainError('record.illegalTransition', msg('training.notStarted', { no }));
  checkAttendance(scope, attendanceOf(found, results), now);
  requireComplete(found, results);
};

export const recordResults = async (
  { store, now }: Pick<TrainingDeps, 'store' | 'now'>,
  scope: Scope,
  found: TrainingSession,
  results: SessionResults,
): Promise<TrainingSession | undefined> => {
  const { no, customer, startsAt: date, method, minutes, trainer } = found;
  checkResults(scope, found, results, now());
  const facts = await trainingFacts(store, scope, now(), { item: found.course, customer });
  const course = facts.courses.find(({ id }) => id === found.course);
  const version = course && (versionAt(course, date) ?? course.versions[0]);
  if (!course || !version)
    throw invalidField('/course', 'unknown', msg('training.noCourse', { course: found.course }));
  const { passMark, validMonths: months } = course;
  const documents = facts.documents.flatMap((one) =>
    version.documents.includes(one.no) ? taughtOf(one, found) : [],
  );
  const standings = standingsAt(facts, now(), true).filter(({ item }) => item === course.id);
  const recorded = { by: scope.actor.id, at: now() };
  const records = results.flatMap(({ person, score }): TrainingRecord | [] => {
    if (score === null || score < passMark) return [];
    const { reason, dueOn } = standings.find((one) => one.person === person) ?? {};
    return {
      id: `${no}.${person}`,
      person,
      course: course.id,
      version: `${version.number}`,
      date,
      expiresAt: startOfDay(dateAfter(dayAt(date), { months })),
      method,
      minutes,
      trainer,
      session: no,
      documents,
      reason,
      dueOn,
      recorded,
      assessment: { score, passMark },
      roles: facts.people.find(({ id }) => id === person)?.roles,
    };
  });
  const attendees = results.map(({ person, score }) => ({
    person,
    attended: score !== null,
    score: score ?? undefined,
    record: records.find((one) => one.person === person)?.id,
  }));
  return store.trainingSessions.update(
    scope,
    no,
    (old) => {
      requirePlanned(old);
      if (old.sequence !== found.sequence)
        throw new DomainError('revision.conflict', msg('revision.conflict', { no }));
      return {
        record: { ...old, state: 'held', attendees, passMark, documents, closed: recorded },
        action: 'held',
        changes: results.map(({ person, score }) => ({
          path: `/attendees/${person}`,
          old: null,
          new: score,
        })),
      };
    },
    async (session, held) => {
      const outcome = { certificates: records, draws: drawsOf(held) };
      await recordAttendance({ store, now }, session, scope, attendanceOf(held, results), outcome);
    },
  );
};

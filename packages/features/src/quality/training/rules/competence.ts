/** Who had to read or learn what at an instant, and whether they had. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import {
  type Assignment,
  type Audience,
  isInAudience,
  type Member,
  periodAt,
} from '@perennial/domain/delivery/distribution/rules';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import type { DueReason } from '@perennial/domain/platform/people/training/rules';
import { dayAt } from '@perennial/domain/time/china';
import { type ControlledDocument, inEffectAt } from '../../document/rules.ts';
import { type Course, type StandingState, versionAt } from '../rules.ts';

export type TrainingFacts<M extends Member = Member> = {
  people: M[];
  documents: ControlledDocument[];
  courses: Course[];
  records: TrainingRecord[];
  assignments: Assignment[];
};

export type Standing = {
  person: string;
  name: string;
  customer?: string | undefined;
  kind: 'reading' | 'course';
  /** A document's number or a course's id. */
  item: string;
  title: string;
  /** The document's revision, or the course's version, that was in effect. */
  revision?: number | undefined;
  required: boolean;
  state: StandingState;
  reason?: DueReason | undefined;
  dueOn?: string | undefined;
  /** The record that meets the requirement, or else the person's last one. */
  record?: TrainingRecord | undefined;
};

export const expiringMs = 30 * dayMs;

/** Why a record does not count, and since when. */
type Gap = { reason: DueReason; since: number };

type Item = Pick<Standing, 'kind' | 'item' | 'title' | 'revision'> & {
  /** Absent while nobody needs it. */
  duty?: { audience: Audience; dueDays: number; since: number } | undefined;
  /** Absent: a record entered by hand counts until it expires. */
  outdatedAt?: (record: TrainingRecord) => number | undefined;
};

const readingItem = (document: ControlledDocument, at: number): Item[] => {
  const { no, audience, dueDays, revisions } = document;
  const last = revisions.findLast(({ effectiveAt = Infinity }) => effectiveAt <= at);
  if (!last) return [];
  const { number, content, effectiveAt: since = 0 } = last;
  const isInEffect = inEffectAt(document, at) !== undefined;
  return [
    {
      kind: 'reading',
      item: no,
      title: content.title,
      ...(isInEffect && { revision: number, duty: { audience, dueDays, since } }),
      outdatedAt: ({ version }) => (isInEffect && version === `${number}` ? undefined : since),
    },
  ];
};

const courseItem = (course: Course, documents: Map<string, ControlledDocument>, at: number): Item[] => {
  const { id, title, audience, dueDays, versions, openedAt } = course;
  const version = versionAt(course, at);
  if (!version) return [];
  const revisions = version.documents.flatMap((no) =>
    (documents.get(no)?.revisions ?? []).flatMap(({ number, content, effectiveAt = Infinity }) =>
      content.retraining && effectiveAt <= at ? [{ no, number, effectiveAt }] : [],
    ),
  );
  const outdatedAt = ({ date, documents: taught = [] }: TrainingRecord): number | undefined => {
    const missed = [
      ...versions.filter((one) => one.retraining && date < one.at && one.at <= at).map((one) => one.at),
      ...revisions
        .filter(({ no, number, effectiveAt }) => {
          const revision = taught.find((one) => one.no === no)?.revision;
          return revision === undefined ? date < effectiveAt : revision < number;
        })
        .map(({ effectiveAt }) => effectiveAt),
    ];
    return missed.length === 0 ? undefined : Math.min(...missed);
  };
  const duty = { audience, dueDays, since: openedAt };
  return [{ kind: 'course', item: id, title, revision: version.number, duty, outdatedAt }];
};

const gapOf = ({ outdatedAt }: Item, record: TrainingRecord, at: number): Gap | undefined => {
  const gaps: Gap[] = [
    { reason: 'expired', since: record.expiresAt },
    { reason: 'revision', since: outdatedAt?.(record) ?? Infinity },
    { reason: 'ineffective', since: record.effect?.result === 'ineffective' ? record.effect.at : Infinity },
  ];
  return gaps.filter(({ since }) => since <= at).sort((a, b) => a.since - b.since)[0];
};

/** The record as it was then: without a later evaluation or confirmation. */
const recordAt = ({ effect, confirmedAt, ...record }: TrainingRecord, at: number): TrainingRecord => ({
  ...record,
  ...(effect && effect.at <= at && { effect }),
  ...(confirmedAt !== undefined && confirmedAt <= at && { confirmedAt }),
});

/** `records` are in order of their dates. `requiredSince` is absent if the person does not need it. */
const judge = (
  item: Item,
  records: TrainingRecord[],
  requiredSince: number | undefined,
  at: number,
): Pick<Standing, 'state' | 'reason' | 'dueOn' | 'record'> => {
  const last = records.at(-1);
  // An older certificate does not make up for a training that was found ineffective.
  const failed = records.findLastIndex(({ effect }) => effect?.result === 'ineffective');
  const record = records.findLast((one, i) => i > failed && !gapOf(item, one, at));
  if (record && item.kind === 'reading') return { state: 'read', record };
  if (record) return { state: record.expiresAt - at <= expiringMs ? 'expiring' : 'competent', record };
  const { reason, since }: Gap = (last && gapOf(item, last, at)) ?? { reason: 'new', since: 0 };
  if (requiredSince === undefined || !item.duty) return { state: 'lapsed', reason, record: last };
  const dueOn = dayAt(Math.max(since, requiredSince, item.duty.since) + item.duty.dueDays * dayMs);
  return { state: dueOn < dayAt(at) ? 'overdue' : 'due', reason, dueOn, record: last };
};

const itemsAt = ({ documents, courses, records }: TrainingFacts, at: number, isNow: boolean): Item[] => {
  const byNo = new Map(documents.map((one) => [one.no, one]));
  const defined = courses.flatMap((course) =>
    courseItem(course, byNo, at).map((one) => (isNow && course.retired ? { ...one, duty: undefined } : one)),
  );
  const others = new Set(records.filter(({ method }) => method !== 'reading').map(({ course }) => course));
  for (const { item } of defined) others.delete(item);
  return [
    ...defined,
    ...[...others].sort().map((item): Item => ({ kind: 'course', item, title: item })),
    ...documents.flatMap((document) => readingItem(document, at)),
  ];
};

/**
 * One row for each person and item that was required, or of which the person had a record. For the present, the
 * audiences say who is concerned. For the past, the stored assignments do.
 */
export const standingsAt = (facts: TrainingFacts, at: number, isNow: boolean): Standing[] => {
  const assignments = new Map(facts.assignments.map((one) => [one.id, one]));
  const records = Map.groupBy(
    facts.records.filter(({ date }) => date <= at).toSorted((a, b) => a.date - b.date),
    ({ course, person }) => `${course}/${person}`,
  );
  const items = itemsAt(facts, at, isNow);
  return facts.people.flatMap((member) =>
    items.flatMap((one): Standing | [] => {
      const { kind, item, title, revision, duty } = one;
      const { id: person, name, customer } = member;
      const assignment = assignments.get(`${item}/${person}`);
      const since = assignment && periodAt(assignment, at)?.from;
      const required =
        duty !== undefined && (isNow ? isInAudience(duty.audience, member) : since !== undefined);
      const own = (records.get(`${item}/${person}`) ?? []).map((record) => recordAt(record, at));
      if (!required && own.length === 0) return [];
      const verdict = judge(one, own, required ? (since ?? at) : undefined, at);
      return { person, name, customer, kind, item, title, revision, required, ...verdict };
    }),
  );
};

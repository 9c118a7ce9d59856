import type { Assignment } from '@perennial/domain/delivery/distribution/rules';
import { mayCall } from '@perennial/domain/platform/access/rules';
import { byOwnerField, labelsOf, pageAt, type RecordType } from '@perennial/domain/platform/record/define';
import type { Task } from '@perennial/domain/platform/record/task';
import { rolesOf, type Scope } from '@perennial/domain/scope/rules';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { Course, HeldTraining, TrainingSession } from './rules.ts';

const permissions = { read: 'course.read', write: 'course.write' } as const;

export const course: RecordType<Course> = {
  name: 'course',
  path: 'courses',
  page: pageAt('/training/courses/', 'title'),
  idField: 'id',
  fields: {},
  title: 'title',
  permissions,
  ownership: byOwnerField,
  labels: labelsOf('course', en, zhCN),
  // Also when it is retired: the background job still has to end its assignments.
  isOpen: () => true,
};

export const maySeeSession = ({ trainer, attendees }: TrainingSession, { actor }: Scope): boolean =>
  rolesOf(actor).some((role) => mayCall['competence.read'].includes(role)) ||
  [trainer, ...attendees.map(({ person }) => person)].includes(actor.id);

export const trainingSession: RecordType<TrainingSession> = {
  name: 'training-session',
  path: 'training-sessions',
  idField: 'no',
  prefix: 'TS-',
  fields: {},
  title: 'title',
  permissions,
  sortBy: 'startsAt',
  newestFirst: true,
  page: { ...pageAt('/training/sessions/', 'title'), isVisible: maySeeSession },
  indexes: ['course', 'state', 'customer'],
  unique: ['request'],
  labels: labelsOf('training-session', en, zhCN),
  ownership: {
    owners: ({ state, trainer }) => (state === 'planned' ? [trainer] : []),
    // The next sequence number sends the invitations again. Nobody assesses themselves.
    reassigned: (old, trainer) => ({
      ...old,
      trainer,
      sequence: old.sequence + 1,
      attendees: old.attendees.filter(({ person }) => person !== trainer),
    }),
  },
  isOpen: ({ state, sequence, invited }) =>
    state === 'planned' || (state === 'cancelled' && invited?.sequence !== sequence),
  tasks({ state, trainer, attendees, startsAt: dueAt }) {
    if (state !== 'planned') return [];
    const attending = attendees.map(({ person }): Task => ({ action: 'attend', owner: person, dueAt }));
    return [{ action: 'teach', owner: trainer, dueAt }, ...attending];
  },
};

export const heldTraining: RecordType<HeldTraining> = {
  name: 'held-training',
  path: 'held-trainings',
  idField: 'no',
  prefix: 'HT-',
  fields: { customer: { kind: 'customer' } },
  title: 'title',
  permissions: { read: 'competence.read', write: 'course.write' },
  sortBy: 'countsAt',
  newestFirst: true,
  page: { ...pageAt('', 'title'), link: ({ customer }) => `/training?tab=sessions&customer=${customer}` },
  indexes: ['customer'],
  unique: ['customer', 'title', 'heldOn'],
  labels: labelsOf('held-training', en, zhCN),
  isOpen: ({ state }) => state === 'held',
  spanOf: ({ countsAt }) => ({ from: countsAt, to: countsAt + 1 }),
};

export const assignment: RecordType<Assignment> = {
  name: 'assignment',
  path: 'assignments',
  idField: 'id',
  fields: {},
  title: 'item',
  permissions,
  indexes: ['person', 'item', 'customer'],
  labels: labelsOf('assignment', en, zhCN),
  isOpen: ({ periods }) => periods.at(-1)?.to === undefined,
};

export const records = {
  courses: course,
  trainingSessions: trainingSession,
  heldTrainings: heldTraining,
  assignments: assignment,
};

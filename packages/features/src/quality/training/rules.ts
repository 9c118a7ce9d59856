/** Courses, their sessions, and what a training record says beyond the course and its dates. */

import type { Audience } from '@perennial/domain/delivery/distribution/rules';
import type { TaughtRevision, TrainingMethod } from '@perennial/domain/platform/people/training/rules';
import type { Stamp } from '@perennial/domain/platform/revision/rules';

/** Suggested for audiences. Any role of the people register can be used. */
export const trainingRoles = ['administrator', 'engineer', 'business-user'] as const;

export const sessionStates = ['planned', 'held', 'cancelled'] as const;
export const maxAttendees = 200;

export type CourseVersion = Stamp & {
  number: number;
  /** The numbers of the documents that it teaches. */
  documents: string[];
  /** Whether those who took an earlier version must take it again. */
  retraining: boolean;
  causes: string[];
};

export type Course = {
  tenant: string;
  /** What training records, releases and roles call it. */
  id: string;
  title: string;
  description?: string | undefined;
  owner: string;
  audience: Audience;
  /** Out of 100. */
  passMark: number;
  validMonths: number;
  minutes: number;
  /** Days from when it becomes due until it is overdue. */
  dueDays: number;
  versions: CourseVersion[];
  retired?: boolean | undefined;
  openedAt: number;
  rev: number;
};

export const versionAt = ({ versions }: Course, at: number): CourseVersion | undefined =>
  versions.findLast((one) => one.at <= at);

export type Attendee = {
  person: string;
  attended?: boolean | undefined;
  score?: number | undefined;
  /** The training record of somebody who has passed. */
  record?: string | undefined;
};

export type TrainingSession = {
  tenant: string;
  /** Such as `TS-1001`. */
  no: string;
  /** Absent: for the vendor's staff. */
  customer?: string;
  course: string;
  title: string;
  state: (typeof sessionStates)[number];
  startsAt: number;
  minutes: number;
  method: TrainingMethod;
  /** A room or a meeting link. */
  location?: string | undefined;
  trainer: string;
  /** It teaches approved revisions that are not in effect yet. */
  upcoming?: boolean | undefined;
  attendees: Attendee[];
  /** Of the calendar event. */
  sequence: number;
  /** Who has the current calendar event. */
  invited?: { sequence: number; people: string[] } | undefined;
  /** The service request that ordered it, and that draws in its place. */
  ticket?: string | undefined;
  /** Which of the customer's overlapping contracts it counts under. */
  contract?: string | undefined;
  passMark?: number | undefined;
  documents?: TaughtRevision[] | undefined;
  /** Who recorded the results, or cancelled it. */
  closed?: Stamp | undefined;
  request: string;
  openedAt: number;
  rev: number;
};

/** A training without a course or marks, as the vendor recorded it afterwards. It qualifies nobody. */
export type HeldTraining = {
  tenant: string;
  /** Such as `HT-1001`. */
  no: string;
  customer: string;
  title: string;
  heldOn: string;
  /** The start of `heldOn` in the contract's time zone. */
  countsAt: number;
  hours?: number | undefined;
  /** The service request that ordered it. */
  ticket?: string | undefined;
  attendees: { name: string; person?: string }[];
  state: 'held' | 'cancelled';
  by: { id: string; name: string };
  openedAt: number;
  rev: number;
};

export const standingStates = ['competent', 'expiring', 'read', 'due', 'overdue', 'lapsed'] as const;
export type StandingState = (typeof standingStates)[number];

export const isMet = (state: StandingState): boolean =>
  state === 'competent' || state === 'expiring' || state === 'read';

export const isOwed = (state: StandingState): boolean => state === 'due' || state === 'overdue';

import type { KeyRef } from '../../../scope/rules.ts';
import type { Stamp } from '../../revision/rules.ts';

export const trainingMethods = ['classroom', 'online', 'on-the-job'] as const;

export type TrainingMethod = (typeof trainingMethods)[number];

export const effectMethods = ['observation', 'work-sample', 'interview', 'error-rate'] as const;

export const effectResults = ['effective', 'ineffective'] as const;

export const dueReasons = ['new', 'revision', 'expired', 'ineffective'] as const;

export type DueReason = (typeof dueReasons)[number];

export type TaughtRevision = { no: string; revision: number; hash: string };

export type Effect = Stamp & {
  method: (typeof effectMethods)[number];
  result: (typeof effectResults)[number];
};

/** A record that was entered by hand has only `recorded`, and an old one has none of these. */
export type TrainingDetails = {
  /** `reading` is a confirmed reading: its course is the document's number, and it never makes anybody competent. */
  method?: TrainingMethod | 'reading' | undefined;
  /** The person's roles at the time. */
  roles?: string[] | undefined;
  documents?: TaughtRevision[] | undefined;
  reason?: DueReason | undefined;
  dueOn?: string | undefined;
  minutes?: number | undefined;
  session?: string | undefined;
  trainer?: string | undefined;
  assessment?: { score: number; passMark: number } | undefined;
  recorded?: Stamp | undefined;
  /** When the trainee confirmed it. */
  confirmedAt?: number | undefined;
  /** The authorised API key that confirmed it for the person. */
  key?: KeyRef | undefined;
  effect?: Effect | undefined;
};

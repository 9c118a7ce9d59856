/** The safety copy: a site's data as it was just before a rollback replaced it. Instants are epoch ms, durations ms. */

import type { Text } from '@perennial/messages/plain';

/** The name of the action, and the id of its result among a site's steps. */
export const copyCheck = 'site.copy';

export const copyFailureActions = ['wait', 'restore'] as const;

export type CopyPolicy = {
  /** The time reserved for it. Default: as long as the site's backup. */
  plannedMs?: number;
  /** How long people have to respond once it has failed or overrun. */
  waitMs: number;
  /** What follows: the site keeps waiting with its users offline, or is restored without a copy. */
  onFailure: (typeof copyFailureActions)[number];
  /** Whether the plan's own backup step writes to a new place each time. Default: judged by the location that it prints. */
  rerunBackup?: boolean;
};

export type SafetyCopy = {
  /** When it was begun or given up. Later writes are not in it. */
  at: number;
  /** Absent if the rollback went on without a copy. */
  location?: string;
  /** When the site's retention removed it. Set only for display. */
  removedAt?: number;
  /** What the copy lacks, or why there is none. */
  caveats: string[];
  /** Their codes. */
  messages?: Text[];
};

export type CopyProgress = {
  isDue: boolean;
  /** When it failed or overran. */
  pagedAt?: number;
  /** When the rollback goes on without it. Absent if only a person can decide that. */
  restoresAt?: number;
  isEscalated?: true;
};

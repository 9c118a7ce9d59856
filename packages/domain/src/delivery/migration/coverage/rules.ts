/** How much of the source a migration's proof covers. */
import type { Coded } from '@perennial/messages/plain';

export const coveredKinds = ['tables', 'columns', 'sequences', 'largeObjects', 'features'] as const;
export type CoveredKind = (typeof coveredKinds)[number];

/** `unverified` is the rest of `total`. Each such object is named in a limit. */
export type CoverageCount = {
  kind: CoveredKind;
  total: number;
  compared: number;
  /** Read by a query, whose result is compared. */
  derived?: number;
  /** Excluded by the plan, or named as not carried over. */
  excluded: number;
  unverified: number;
};

/** Sentences for the signers, stored in English like other evidence. A limit restricts the proof; a notice does not. */
export type Caveats = { limits: Coded<'evidence'>[]; notices: Coded<'evidence'>[] };

export type Coverage = Caveats & { counts: CoverageCount[] };

/** Where a sequence of the source stopped, and the target's sequence that continues it. Numbers are in decimal. */
export type SequencePosition = { name: string; target: string; next: string; step: string };

/** Regulation changes (法规变更): the work that each requires, and each site's progress towards its deadline. */

import type { ChangeState } from '@perennial/domain/delivery/change/rules';
import type { AffectedItem, Affects } from '@perennial/domain/delivery/distribution/rules';
import type { ReleaseRef } from '@perennial/domain/delivery/release/rules';
import type { Person } from '@perennial/domain/platform/signature/rules';

/** A document that must be updated. */
export type DocumentUpdate = {
  id: string;
  title: string;
  owner: string;
  done?: { at: number; by: string; note: string };
};

export type Regulation = {
  tenant: string;
  /** `nmpa-2026-117` */
  id: string;
  title: { zh: string; en: string };
  /** The official document number or URL. */
  source: string;
  /** YYYY-MM-DD in China: every site must comply from the start of this day. */
  effectiveOn: string;
  /** The release that brings it to the sites. */
  release?: ReleaseRef;
  /** One change record for each customer concerned. */
  changes: { customer: string; no: string }[];
  /** Approvals of upgrade plans whose statement includes its change. */
  approvals?: string[];
  documents: DocumentUpdate[];
  /** Required readers. A training record of this course confirms the reading. */
  reading: { course: string; people: string[] };
  /** Controlled documents and courses. Their readers and trainees follow from their audiences. */
  affects?: Affects;
  author: Person;
  openedAt: number;
  /** When every site, document and reader was complete. */
  completedAt?: number;
  /** The `warnDays` threshold of the last warning. 0: the deadline has passed. */
  warnedDays?: number;
  rev: number;
};

export type SiteAdoption = {
  site: string;
  customer: string;
  /** Absent where no release is needed there. */
  release?: 'installed' | 'missing';
  change: ChangeState | 'missing';
  /** The number of that change, if it replaces the regulation's own. */
  replacement?: string;
  adopted: boolean;
};

export type RegulationTrace = {
  affected: AffectedItem[];
  sites: SiteAdoption[];
  documents: DocumentUpdate[];
  reading: { person: string; read: boolean }[];
  /** The number of unfinished items. */
  open: number;
  clock: { dueAt: number; remainingMs: number; state: 'running' | 'met' | 'breached' };
};

/** Days before the deadline at which owners are warned of unfinished items. */
export const warnDays = [90, 30, 7, 0] as const;

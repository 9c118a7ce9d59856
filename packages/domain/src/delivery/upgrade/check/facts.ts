/** Inputs and findings of plan validation. Instants are epoch ms, durations ms. */

import type { Advice } from '@perennial/messages/plain';
import type { RoleHolder } from '../../../platform/approval/signers.ts';
import type { ChangeRecord } from '../../change/rules.ts';
import type { SiteSchedule } from '../../freeze/rules.ts';
import type { Release, SiteInventory } from '../../release/rules.ts';
import type { RingedSite } from '../waves/rules.ts';

/**
 * `path` is a JSON pointer into the plan; `line` its line where the plan came as text. An `error` forbids the start; a
 * `warning` is for whoever approves.
 */
export type PlanFinding = Advice & {
  level: 'error' | 'warning';
  path: string;
  code: string;
  line?: number;
};

/** Site fields that name a probe endpoint. */
export const siteAddresses = ['url', 'connection', 'prometheus'] as const;
export type SiteAddress = (typeof siteAddresses)[number];

export type KnownSite = RingedSite & {
  name?: string;
  customer: string;
  /** Not a production site. */
  staging: boolean;
  /** The site has an execution target configured. */
  hasTarget: boolean;
  isCompose?: true;
  /** The configured endpoints. */
  addresses: readonly SiteAddress[];
  /** Its target is an agent on Windows. */
  isWindows?: true;
  inventory: SiteInventory;
  schedule: SiteSchedule;
};

export type UpgradeFacts = {
  now: number;
  /** All sites, so that a correction can be suggested for a misspelt name. */
  sites: readonly KnownSite[];
  /** All releases, including drafts and withdrawn ones. */
  releases: readonly Release[];
  holders: readonly RoleHolder[];
  /** Whether the vendor uses the small-team preset. */
  smallTeam?: boolean;
  /** The author may not approve the plan. */
  author?: string;
  /** End of the notice period by customer. A customer not yet notified counts as notified now. */
  noticeUntil: Readonly<Record<string, number>>;
  /** Downtime measured in the rehearsal; absent before it. */
  rehearsedMs?: number;
  /** Business calendars, each in its newest version. */
  calendars: readonly { id: string; version: number }[];
  /** Absent until the upgrade is opened. `entry` is absent if no change has that number. */
  change?: { no: string; entry?: Pick<ChangeRecord, 'state' | 'risk' | 'kind'> };
  /** Sites that have begun. The master data may already show their new version. */
  begun?: readonly string[];
};

import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import {
  labelsOf,
  pageAt,
  type RecordType,
  type StoredRecord,
} from '@perennial/domain/platform/record/define';
import type { DrillSettings } from '../backup-policy/model.ts';
import { labels as en } from './messages/en.ts';
import { labels as zhCN } from './messages/zh-CN.ts';
import type { ManualDrill } from './rules/manual.ts';
import type { DrillResult, DrillState, DrillStep, Targets } from './rules.ts';

type With<Name extends keyof DrillSettings> = Omit<DrillSettings, Name | 'restore'> & {
  [Key in Name]: NonNullable<DrillSettings[Key]>;
} & {
  timeZone: string;
  manual?: undefined;
  /** Absent in drills that a release without the comparison requested. */
  compares?: SiteList;
};

export type PgBackRestPlan = With<'binaries' | 'database' | 'heartbeat' | 'checks'> & {
  stanza: string;
  restore?: undefined;
};

/** What the copy is compared with. It is the scripts' input, so a new survey needs no new signature of them. */
export type SiteList = Partial<
  Record<'databases' | 'folders' | 'files' | 'excludedLinks' | 'volatileTables' | 'volatileFiles', string[]>
>;
export type DumpPlan = With<'restore' | 'checks'> & {
  engine: DatabaseEngine;
  site: string;
};

/** All that the scripts are made of. */
export type ScriptedPlan = PgBackRestPlan | DumpPlan;
export type DrillPlan = ScriptedPlan | { manual: ManualDrill; timeZone: string };

export type Drill = StoredRecord &
  Metering & {
    /** Such as `DR-1001`. */
    no: string;
    customer: string;
    site: string;
    siteName: string;
    openedBy: string;
    state: DrillState;
    /** As they were when the drill was requested. */
    plan: DrillPlan;
    targets: Targets;
    steps: DrillStep[];
    cancelling?: true;
    endedAt?: number;
    result?: DrillResult;
    /** A `DrillReport` as canonical JSON, and its SHA-256. */
    report?: { text: string; hash: string };
    ticket?: string;
  };

export type DrillReport = Pick<
  Drill,
  'no' | 'customer' | 'site' | 'siteName' | 'openedBy' | 'plan' | 'targets' | 'steps'
> & {
  result: DrillResult;
  endedAt: number;
};

export const drill: RecordType<Drill> = {
  name: 'drill',
  path: 'drills',
  idField: 'no',
  prefix: 'DR-',
  fields: { site: { kind: 'text', max: 100 } },
  title: 'site',
  permissions: { read: 'recovery.read', write: 'recovery.write' },
  indexes: ['site', 'state'],
  newestFirst: true,
  page: pageAt('/prevention?tab=drills&id=', 'siteName'),
  unique: ['site'],
  labels: labelsOf('drill', en, zhCN),
  isOpen: ({ state }) => state === 'awaitingApproval' || state === 'running',
  erasure: { none: 'ids, scripts and measurements, which must keep their signed hash' },
};

export const records = { drills: drill };

/**
 * What the annual fee covers, as data: twelve services, how much of each, and what happens when nothing is left.
 * Units: a service counted by `count` or `days` is held in whole units, one by `hours` in milliseconds weighted by
 * their factor (an hour at 150 % takes 5,400,000).
 */

import type { ReleaseKind } from '../../delivery/release/rules.ts';
import type { RequestKind, TicketType } from '../../desk/ticket/rules.ts';
import type { Hours } from '../sla/policy/rules.ts';

/** The twelve services of the annual fee, in the catalogue's order. */
export const serviceKeys = [
  'maintenance',
  'operations',
  'security',
  'training',
  'migration',
  'customization',
  'reports',
  'desk',
  'change',
  'compliance',
  'consulting',
  'improvement',
] as const;
export type ServiceKey = (typeof serviceKeys)[number];

export const periods = ['year', 'quarter', 'month'] as const;
export type Per = (typeof periods)[number];

/** Percent of worked time that is drawn outside open hours; 100 draws it as it is. Integers. */
export type Factors = { evening: number; weekend: number; holiday: number };

export const serviceUnits = ['unlimited', 'count', 'days', 'hours'] as const;

export type Entitlement<H = Hours> =
  | { unit: 'unlimited' }
  | { unit: 'count' | 'days'; amount: number; per: Per }
  /** `hours` is the calendar whose open time counts 100 %; without it all time does. */
  | { unit: 'hours'; amount: number; per: Per; factors: Factors; hours?: H };

export const zeroRules = ['refuse', 'bill', 'approval'] as const;
/** What happens when nothing is left. */
export type ZeroRule = (typeof zeroRules)[number];

/** The names that a service clause can list under `exempt`. */
export type WorkKind = TicketType | RequestKind | ReleaseKind | 'review';

export type ServiceClause<H = Hours> = {
  /** What is not included has a limit of 0: `atZero` decides from the first unit on. */
  included: boolean;
  entitlement: Entitlement<H>;
  atZero: ZeroRule;
  /** Minor units for one unit (one hour, one day, one item) beyond the entitlement. */
  rate?: number;
  /** Kinds of work that draw nothing, e.g. security patches. */
  exempt?: WorkKind[];
  note?: string;
};

/** Units beyond the limit that one signed approval allows, used up by the ticket that needed them. */
export type Grant = { approval: string; units: number; at?: number };

/** How much of one service one contract has used in one period. Never `reserved + drawn > limit` and what was granted. */
export type Counter = {
  /** `{contract}/{service}/{period}`, e.g. `acme-2026/training/2026-Q1` */
  key: string;
  /** `null` without a limit. */
  limit: number | null;
  reserved: number;
  drawn: number;
  /** Beyond the limit, to be charged at the clause's rate. */
  billed: number;
  /** Absent: none. */
  grants?: Grant[];
};

/** What one subject (a ticket, a migration) holds of a counter; kept beside it, written in the same transaction. */
export type Holding = {
  counter: string;
  subject: string;
  reserved: number;
  drawn: number;
  billed: number;
  /** Set once the subject's use is final: from then on a release changes nothing. */
  settled: boolean;
};

/** How a migration or an upgrade is counted. */
export type Metering = {
  /** Absent on runs opened before runs were counted: they draw nothing. */
  metered?: true;
  /** The service request that ordered the run. It draws for its customer, so the run does not. */
  serviceRequest?: { no: string; customer: string };
  /** Those of its other customers. */
  otherRequests?: { no: string; customer: string }[];
};

/** A rollback draws on the contract only if the customer caused it. */
export const rollbackParties = ['vendor', 'customer'] as const;
export type RollbackParty = (typeof rollbackParties)[number];

export type Refusal = 'entitlement.exhausted' | 'approval.needed';

/** A refusal changes nothing. `billed` is there when units of this answer lie beyond the limit. */
export type Outcome =
  | { ok: true; counter: Counter; holding: Holding; billed?: number }
  | { ok: false; refused: Refusal; free: number };

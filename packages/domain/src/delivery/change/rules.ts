/** The change register: every change to a customer's system, whoever makes it, with why, what if, and how back. */

import { msg } from '@perennial/messages/plain';
import type { CheckKind } from '../../desk/ticket/rules.ts';
import type { PolicyId } from '../../platform/approval/rules.ts';
import type { Person } from '../../platform/signature/rules.ts';
import type { Actor } from '../../scope/rules.ts';

export const changeKinds = ['upgrade', 'configuration', 'interface', 'data-fix'] as const;
export type ChangeKind = (typeof changeKinds)[number];

/** `standard`: done often and always alike; `emergency`: cannot wait for the usual notice. Source: ITIL, change enablement. */
export const riskClasses = ['standard', 'normal', 'major', 'emergency'] as const;
export type RiskClass = (typeof riskClasses)[number];

/** Who has to sign a change of this class. A standard one is signed like a normal one until its repeats are agreed to. */
export const policyOfRisk = {
  standard: 'change',
  normal: 'change',
  major: 'major-change',
  emergency: 'emergency-change',
} as const satisfies Record<RiskClass, PolicyId>;

const day = 86_400_000;

/** When somebody looks whether a change did what it was for, counted from its end. */
export const effectivenessAfterMs: Record<RiskClass, number> = {
  standard: 30 * day,
  normal: 14 * day,
  major: 14 * day,
  emergency: 7 * day,
};

export const changeStates = [
  'open',
  'approving',
  'approved',
  'executing',
  'verifying',
  'closed',
  'rolled-back',
  'rejected',
  'withdrawn',
] as const;
export type ChangeState = (typeof changeStates)[number];

export type ChangeCheck = { kind: CheckKind; result: 'pass' | 'fail'; note?: string };

/** `equal`: everything measured before is as it was; only that counts as a successful rollback. */
export const rollbackResults = ['equal', 'different', 'unknown'] as const;
export type RollbackResult = (typeof rollbackResults)[number];

/** What is approved: it stays as it was written. */
export type ChangeContent = {
  /** Absent for a change to several customers' systems. */
  customer?: string;
  kind: ChangeKind;
  risk: RiskClass;
  title: string;
  reason: string;
  sites: string[];
  modules: string[];
  /** Configuration items: interfaces, tables, settings, servers. */
  items: string[];
  impact: string;
  /** What was tried beforehand and how it went; documents by their SHA-256. */
  evidence: { what: string; result: string; attachments: string[] }[];
  rollbackPlan: string;
  /** Whoever signs agrees that it is made again in the same way: it is the model of standard changes. */
  repeatable?: true;
  /** Number of the change that this one repeats. */
  model?: string;
  /** What the change came from or is carried out by. */
  source?: { type: 'upgrade' | 'ticket' | 'migration' | 'regulation'; id: string };
};

export type ChangeRecord = ChangeContent & {
  tenant: string;
  /** `C-1001` */
  no: string;
  state: ChangeState;
  author: Person;
  /** Number of the approval in force. */
  approval?: string;
  executor?: Person;
  checks: ChangeCheck[];
  executedAt?: number;
  /** `approval` accepted the loss of users' writes. */
  rollback?: { at: number; result: RollbackResult; reason: string; by: Actor['id']; approval?: string };
  /** Closed, rolled back or withdrawn. */
  endedAt?: number;
  /** Whether it did what it was for, looked at some time after it. */
  effectiveness?: {
    dueAt: number;
    /** When somebody was last asked. */
    remindedAt?: number;
    result?: 'effective' | 'not-effective';
    note?: string;
    by?: Actor['id'];
    at?: number;
  };
  openedAt: number;
  updatedAt: number;
  rev: number;
};

/**
 * Everything that happens to a change. The first four are told by its approval; an upgrade, whose plan is approved instead,
 * tells them itself.
 */
export type ChangeStep =
  | { name: 'ask'; approval: string }
  | { name: 'grant' }
  | { name: 'refuse' }
  | { name: 'lapse' }
  | { name: 'execute'; executor: Person }
  | { name: 'verify'; checks: ChangeCheck[] }
  | { name: 'rollback'; result: RollbackResult; reason: string; approval?: string }
  | { name: 'close' }
  | { name: 'withdraw' }
  | { name: 'assess'; result: 'effective' | 'not-effective'; note: string };

export const changeSteps = [
  'ask',
  'grant',
  'refuse',
  'lapse',
  'execute',
  'verify',
  'rollback',
  'close',
  'withdraw',
  'assess',
] as const satisfies ChangeStep['name'][];

/** Why a step is not taken; the words are for who wanted it. */
export const changeRefusals = {
  'state': msg('change.wrongState'),
  'checks.missing': msg('change.checksMissing'),
  'checks.failed': msg('change.checkFailed'),
  'person.executor': msg('change.executorVerifies'),
} as const;
export type ChangeRefusal = keyof typeof changeRefusals;

export const changePolicyOf = ({ model, risk }: Pick<ChangeRecord, 'model' | 'risk'>): PolicyId =>
  model === undefined ? policyOfRisk[risk] : 'standard-change';

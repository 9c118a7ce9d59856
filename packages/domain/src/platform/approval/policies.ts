/** The policies the product comes with. A change of one is a new version: approvals keep the one they began with. */

import { dayMs, hourMs } from '../../contracts/calendar/dates.ts';
import { lossPolicyId } from '../../delivery/upgrade/loss/rules.ts';
import type { ApprovalPolicy, PolicyId } from './rules.ts';

const breakGlass = {
  roles: ['lead', 'qa'],
  reviewers: ['qa', 'customer-owner', 'security-administrator'],
  reviewWithinMs: dayMs,
} as const satisfies ApprovalPolicy['breakGlass'];

const shared = {
  version: 1,
  meaning: 'approved',
  remindEveryMs: dayMs,
  delegation: { maxMs: 14 * dayMs },
} as const;

export const policies = {
  /** What changes a regulated customer's system: QA and the customer's owner. */
  'change': {
    ...shared,
    id: 'change',
    seats: [
      { role: 'qa', count: 1 },
      { role: 'customer-owner', count: 1 },
    ],
    deadline: { afterMs: 3 * dayMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 14 * dayMs,
    breakGlass,
  },
  /** A repeat of a change whose signers have agreed to that: a lead sees that it is one. */
  'standard-change': {
    ...shared,
    id: 'standard-change',
    seats: [{ role: 'lead', count: 1 }],
    deadline: { afterMs: dayMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 7 * dayMs,
  },
  /** What much hangs on: nobody can be left out. */
  'major-change': {
    ...shared,
    id: 'major-change',
    seats: [
      { role: 'qa', count: 1 },
      { role: 'lead', count: 1 },
      { role: 'customer-owner', count: 1 },
    ],
    deadline: { afterMs: 3 * dayMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 14 * dayMs,
    breakGlass,
  },
  /** What cannot wait: any two of those who sign a major one, within hours; somebody else reviews it afterwards. */
  'emergency-change': {
    ...shared,
    id: 'emergency-change',
    seats: [
      { role: 'qa', count: 1 },
      { role: 'lead', count: 1 },
      { role: 'customer-owner', count: 1 },
    ],
    need: 2,
    remindEveryMs: hourMs,
    deadline: { afterMs: 4 * hourMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 2 * dayMs,
    breakGlass: { ...breakGlass, reviewers: [...breakGlass.reviewers, 'lead', 'project-manager'] },
    retrospective: true,
  },
  /** Two of three, the customer's owner among them. */
  'two-of-three': {
    ...shared,
    id: 'two-of-three',
    seats: [
      { role: 'qa', count: 1 },
      { role: 'lead', count: 1 },
      { role: 'customer-owner', count: 1, required: true },
    ],
    need: 2,
    deadline: { afterMs: 3 * dayMs, outcome: 'reject' },
    validForMs: 14 * dayMs,
    breakGlass,
  },
  /** What changes the systems of several customers at once, whose owners cannot sign for each other. */
  'fleet': {
    ...shared,
    id: 'fleet',
    seats: [
      { role: 'qa', count: 1 },
      { role: 'lead', count: 1 },
    ],
    deadline: { afterMs: 3 * dayMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 14 * dayMs,
    breakGlass,
  },
  /** The same where much hangs on it. */
  'major-fleet': {
    ...shared,
    id: 'major-fleet',
    seats: [
      { role: 'qa', count: 1 },
      { role: 'lead', count: 1 },
      { role: 'project-manager', count: 1 },
    ],
    deadline: { afterMs: 3 * dayMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 14 * dayMs,
    breakGlass,
  },
  /** A fix of a ticket. */
  'fix': {
    ...shared,
    id: 'fix',
    seats: [{ role: 'lead', count: 1 }],
    deadline: { afterMs: dayMs, outcome: 'escalate', to: 'project-manager' },
    validForMs: 7 * dayMs,
    breakGlass,
  },
  /** Words only: nothing is executed once it is approved. */
  'document': {
    ...shared,
    id: 'document',
    seats: [
      { role: 'project-manager', count: 1 },
      { role: 'customer-owner', count: 1 },
    ],
    deadline: { afterMs: 14 * dayMs, outcome: 'reject' },
  },
  /** What the vendor tells a customer about its own service: who leads the desk has read it, the project manager stands for it. */
  'report': {
    ...shared,
    id: 'report',
    seats: [
      { role: 'lead', count: 1 },
      { role: 'project-manager', count: 1 },
    ],
    deadline: { afterMs: 5 * dayMs, outcome: 'escalate', to: 'project-manager' },
  },
  /** A report that Perennial has drawn up, which an engineer reviews before the customer gets it. */
  'engineer': { ...shared, id: 'engineer', meaning: 'reviewed', seats: [{ role: 'engineer', count: 1 }] },
  /** What only the customer can decide, such as which checks may run at their site. */
  'customer': {
    ...shared,
    id: 'customer',
    seats: [{ role: 'customer-owner', count: 1 }],
    deadline: { afterMs: 14 * dayMs, outcome: 'reject' },
  },
} as const satisfies Record<PolicyId, ApprovalPolicy>;

/** A rollback that discards users' writes. Perennial writes the statement, so the lead who requested it may sign. */
export const lossPolicy: ApprovalPolicy = {
  ...shared,
  id: lossPolicyId,
  seats: [
    { role: 'lead', count: 1 },
    { role: 'customer-owner', count: 1 },
  ],
  remindEveryMs: 4 * hourMs,
  deadline: { afterMs: 4 * hourMs, outcome: 'escalate', to: 'project-manager' },
  validForMs: dayMs,
  breakGlass,
  executorMayBeAuthor: true,
};

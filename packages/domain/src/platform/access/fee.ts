/** What is withheld from a customer's user who may not see the fee. Credits reveal it too, being percentages of it. */

import type { Contract } from '../../contracts/contract/rules.ts';
import { rolesOf, type Scope } from '../../scope/rules.ts';
import type { ApprovalRecord, ApprovalSubject } from '../approval/rules.ts';
import type { Action } from './matrix.ts';

export const feeActions: readonly Action[] = [
  'fee.read',
  'fee.export',
  'account.read',
  'account.export',
  'credit.read',
  'credit.dispute',
  'credit.end-dispute',
  'credit.choose',
];

/** Their statements name amounts. */
const feeSubjects: readonly ApprovalSubject[] = [
  'amendment',
  'annualreview',
  'concession',

  'renewal',
  'statement',
];

/** The type of an approved record. An estimate without a price stays visible. */
export const pricedCustomization = 'priced-customization';

/** A new term of a contract does not compile until it is listed here. Text clauses often name amounts. */
const readersOfTerms: Record<keyof Contract, 'fee' | 'customer'> = {
  annualFee: 'fee',
  instalments: 'fee',
  paymentSchedule: 'fee',
  tax: 'fee',
  paymentDays: 'fee',
  feeAdjustment: 'fee',
  credits: 'fee',
  otherClauses: 'fee',
  id: 'customer',
  version: 'customer',
  customer: 'customer',
  sites: 'customer',
  title: 'customer',
  titleZh: 'customer',
  from: 'customer',
  to: 'customer',
  timeZone: 'customer',
  periods: 'customer',
  signaturesOnly: 'customer',
  unentered: 'customer',
  matrix: 'customer',
  levels: 'customer',
  phases: 'customer',
  approval: 'customer',
  autoCloseAfterMs: 'customer',
  reopenWithinMs: 'customer',
  notices: 'customer',
  services: 'customer',
  availability: 'customer',
  counterparts: 'customer',
  changeNotice: 'customer',
  recovery: 'customer',
  obligations: 'customer',
};

export const visibleContract = ({ isFeeHidden }: Scope, contract: Contract): Contract => {
  if (!isFeeHidden) return contract;
  const terms = Object.entries(contract).filter(
    ([name]) => readersOfTerms[name as keyof Contract] === 'customer',
  );
  return Object.fromEntries(terms) as Contract;
};

const isAboutMoney = ({ subject, record }: ApprovalRecord): boolean =>
  feeSubjects.includes(subject.type) || record.type === pricedCustomization;

/** Somebody who is only a bookkeeper sees only the approvals of money. */
export const isHiddenFromRoles = (roles: readonly string[], { subject }: ApprovalRecord): boolean =>
  roles.length === 1 && roles[0] === 'bookkeeper' && !['concession', 'statement'].includes(subject.type);

/** An owner who delegates a signature shows that one approval to the delegate. */
export const isApprovalVisible = ({ isFeeHidden, actor }: Scope, approval: ApprovalRecord): boolean => {
  if (isHiddenFromRoles(rolesOf(actor), approval)) return false;
  return !isFeeHidden || !isAboutMoney(approval) || approval.delegations.some(({ to }) => to.id === actor.id);
};

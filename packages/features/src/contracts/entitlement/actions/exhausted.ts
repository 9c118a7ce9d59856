/** The error for a service that is used up: what is left, and what to do. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { DomainError } from '@perennial/domain/errors';
import { type Message, msg } from '@perennial/messages/message';
import type { EntitlementRefusal } from '@perennial/store/contracts/entitlement/port';
import type { Asked } from './ask-overdraw.ts';

const amountIn = (unit: EntitlementRefusal['unit'], amount: number): Message | number => {
  if (unit !== 'hours') return amount;
  return msg('entitlement.hours', { hours: Math.floor((amount * 100) / hourMs) / 100 });
};

const leftOf = ({ service, unit, period, limit, free }: EntitlementRefusal): Message => {
  if (limit === 0) return msg('entitlement.notIncluded', { service });
  return msg('entitlement.left', {
    service,
    free: amountIn(unit, free),
    limit: amountIn(unit, limit ?? 0),
    period,
  });
};

const signing = ({ no, other }: Asked): Message =>
  other ? msg('entitlement.otherApproval', { no }) : msg('entitlement.approvalRequested', { no });

const remedies = (refusal: EntitlementRefusal, contract: string, asked?: Asked): Message[] => {
  const { unit, free, units } = refusal;
  const fits = free > 0 && units > free && unit === 'hours';
  return [
    ...(fits ? [msg('entitlement.lowerEstimate', { amount: amountIn(unit, free) })] : []),
    ...(asked ? [signing(asked)] : []),
    msg('entitlement.remedy', { contract }),
    msg('entitlement.seeUsage', { contract }),
  ];
};

export const exhausted = (refusal: EntitlementRefusal, contract: string, asked?: Asked): DomainError => {
  const message = msg('entitlement.exhausted', {
    left: leftOf(refusal),
    remedies: remedies(refusal, contract, asked),
  });
  return new DomainError(refusal.code, message, {
    errors: [{ path: '/type', code: refusal.code, ...message }],
    ...(asked ? { missing: [asked.no] } : {}),
  });
};

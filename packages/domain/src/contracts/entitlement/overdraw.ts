/** More of a service than the contract has left: what is approved, and the sentence the signers agree to. */

import { createHash } from 'node:crypto';
import { statementOf } from '@perennial/messages/billing/statement';
import type { PolicyId } from '../../platform/approval/rules.ts';
import { canonicalize } from '../../platform/signature/canonicalize.ts';
import type { RecordRef, Statement } from '../../platform/signature/rules.ts';
import { hourMs } from '../calendar/dates.ts';
import type { Entitlement, ServiceKey } from './rules.ts';

/** Project manager and customer's owner; nothing is executed beyond the words. */
export const overdrawPolicy = 'document' satisfies PolicyId;

export type Overdraw = {
  tenant: string;
  contract: string;
  service: ServiceKey;
  period: string;
  unit: Entitlement['unit'];
  /** What one ticket asks for in all, in the counter's units. */
  units: number;
};

/** A request that nobody has estimated stands for one hour or one day. */
export const unitsToApprove = (unit: Entitlement['unit'], units: number): number =>
  units || (unit === 'hours' ? hourMs : 1);

/** Another service, period or amount is another record, for which no signature of this one counts. */
export const overdrawRecord = ({ tenant, contract, service, period, unit, units }: Overdraw): RecordRef => ({
  type: 'entitlement',
  id: `${contract}/${service}/${period}`,
  version: 1,
  hash: createHash('sha256')
    .update(canonicalize({ tenant, contract, service, period, unit, units }))
    .digest('hex'),
});

const hoursOf = (ms: number): number => Math.ceil((ms * 100) / hourMs) / 100;

export const overdrawStatement = ({ contract, service, period, unit, units }: Overdraw): Statement =>
  statementOf((t) =>
    t('overdraw', { contract, service, period, unit, n: unit === 'hours' ? hoursOf(units) : units }),
  );

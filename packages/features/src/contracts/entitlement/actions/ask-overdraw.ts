/** Requests the approval that is needed to use more of a service than the contract has left. */
import { overdrawSummary } from '@perennial/compose/summary/contract';
import type { Contract } from '@perennial/domain/contracts/contract/schema';
import {
  type Overdraw,
  overdrawPolicy,
  overdrawRecord,
  overdrawStatement,
  unitsToApprove,
} from '@perennial/domain/contracts/entitlement/overdraw';
import { DomainError } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import type { Scope } from '@perennial/domain/scope/rules';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { msg } from '@perennial/messages/message';
import type { EntitlementRefusal } from '@perennial/store/contracts/entitlement/port';
import type { UseCaseDeps } from '../../../deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';

/** `other`: an approval for another amount or period is pending and must be decided first. */
export type Asked = { no: string; other: boolean };

/**
 * The requester is the approval's author, and so cannot sign it. A pending approval is returned instead of a new one.
 */
export const askOverdraw = async (
  { store }: Pick<UseCaseDeps, 'store'>,
  scope: Scope,
  { id, customer }: Pick<Contract, 'id' | 'customer'>,
  { service, period, unit, units }: EntitlementRefusal,
  openedAt: number,
): Promise<Asked> => {
  const { tenant, actor } = scope;
  const wanted: Overdraw = {
    tenant,
    contract: id,
    service,
    period,
    unit,
    units: unitsToApprove(unit, units),
  };
  const record = overdrawRecord(wanted);
  const asked = await requestSignature({ store }, scope, {
    tenant,
    customer,
    subject: { type: 'contract', id },
    gate: service,
    title: `${id}: more of ${service} in ${period}`,
    statement: overdrawStatement(wanted),
    summary: overdrawSummary(wanted),
    record,
    policy: policies[overdrawPolicy],
    author: { id: actor.id, name: await nameOf(store, scope, actor.id) },
    openedAt,
  });
  if (asked.kind === 'conflict') throw new DomainError('internal', msg('entitlement.requestMismatch'));
  if (asked.kind === 'open') {
    const open = await store.approvals.get(scope, asked.no);
    return { no: asked.no, other: open?.record.hash !== record.hash };
  }
  return { no: asked.record.no, other: false };
};

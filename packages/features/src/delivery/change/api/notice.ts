import { requireNotice } from '@perennial/domain/contracts/change-notice/periods';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { chinaTime } from '@perennial/service-kit/to-response';
import type { Store } from '../../../store.ts';

/**
 * A notice that was given is kept, and one that the contract promises has to be given. What cannot wait begins without.
 * @throws DomainError `change.refused` naming the earliest date
 */
export const requireNoticeOf = async (
  { changeNotices, contracts }: Pick<Store, 'changeNotices' | 'contracts'>,
  scope: Scope,
  { no, customer, risk, sites }: ChangeRecord,
  now: number,
): Promise<void> => {
  if (customer === undefined) return;
  const [given, ...inForce] = await Promise.all([
    changeNotices.ofSubject(scope, { type: 'change', id: no }),
    ...(sites.length > 0 ? sites : [undefined]).map((site) => contracts.inForce(scope, customer, now, site)),
  ]);
  const isPromised =
    risk !== 'emergency' && inForce.some((contract) => contract?.changeNotice?.change !== undefined);
  if (given.length > 0 || isPromised) requireNotice({ no, customer }, given, now, chinaTime);
};

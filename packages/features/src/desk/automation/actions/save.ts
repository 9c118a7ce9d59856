/** Adds or replaces a request type or a rule. */

import { invalidField } from '@perennial/domain/errors';
import type { Change } from '@perennial/domain/platform/audit/rules';
import type { StoredRecord } from '@perennial/domain/platform/record/define';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { RecordRepository } from '@perennial/store/platform/record/repository';

type Definition = { name: string; active: boolean };
type Stored = StoredRecord & { no: string };

/** @throws DomainError `request.invalid` if the name is taken, or `max` others are enabled. */
export const checkRoom = async <R extends Definition & Stored>(
  records: RecordRepository<R>,
  scope: Scope,
  { no, name, active }: Definition & { no?: string },
  max: number,
): Promise<void> => {
  if (!active) return;
  const others = (await records.list(scope, { active })).items.filter((one) => one.no !== no);
  if (others.some((one) => one.name === name))
    throw invalidField('/name', 'taken', msg('automation.nameTaken', { name }));
  if (others.length >= max) throw invalidField('/active', 'tooMany', msg('automation.tooMany', { max }));
};

/** The audit event has the whole definition before and after. */
export const replacement = <D extends Definition>(
  old: Stored,
  definition: D,
  reason: string,
): Edit<D & Stored> => {
  const { tenant, no, openedAt, rev, ...before } = old;
  const change: Change = JSON.parse(JSON.stringify({ path: '/definition', old: before, new: definition }));
  return {
    record: { ...definition, tenant, no, openedAt, rev },
    action: 'changed',
    reason,
    changes: [change],
  };
};

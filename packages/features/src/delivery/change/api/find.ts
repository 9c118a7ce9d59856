import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import { type DomainError, notFound, refusedBy } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

export const tag = 'Changes';

const missing = (no: string): DomainError => notFound(msg('change.notFound', { no }));

/** @throws DomainError `notFound` when absent or another's. */
export const findChange = async (
  { changes }: Pick<Store, 'changes'>,
  scope: Scope,
  no: string,
): Promise<ChangeRecord> => {
  const record = await changes.get(scope, no);
  if (!record) throw missing(no);
  return record;
};

/** For steps: an upgrade takes those of its change itself. @throws DomainError `notFound`, `change.refused` */
export const findOwnChange = async (...of: Parameters<typeof findChange>): Promise<ChangeRecord> => {
  const record = await findChange(...of);
  if (record.kind !== 'upgrade') return record;
  const message = msg('change.ofUpgrade', { no: record.no, upgrade: record.source?.id ?? '-' });
  throw refusedBy('change.refused', 'upgrade', message);
};

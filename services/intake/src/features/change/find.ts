import type { ChangeRecord } from '@perennial/domain/change/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/store/ports';

export const tag = 'Changes';

const missing = (no: string): DomainError => new DomainError('notFound', `there is no change ${no}`);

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
  const message = `${record.no} is carried out by ${record.source?.id ?? 'an upgrade'}: use the commands of the upgrade`;
  throw new DomainError('change.refused', message, { errors: [{ path: '', code: 'upgrade', message }] });
};

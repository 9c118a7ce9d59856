import type { ChangeNotice } from '@perennial/domain/change-notice/rules';
import { DomainError } from '@perennial/domain/errors';

export const tag = 'Change notices';

/** @throws DomainError `notFound` when absent or another's. */
export const foundNotice = (no: string, notice: ChangeNotice | undefined): ChangeNotice => {
  if (!notice) throw new DomainError('notFound', `there is no notice ${no}`);
  return notice;
};

import type { ChangeNotice } from '@perennial/domain/contracts/change-notice/rules';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';

export const tag = 'Change notices';

/** @throws DomainError `notFound` when absent or another's. */
export const foundNotice = (no: string, notice: ChangeNotice | undefined): ChangeNotice => {
  if (!notice) throw notFound(msg('change.noticeNotFound', { no }));
  return notice;
};

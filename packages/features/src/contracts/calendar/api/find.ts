import type { Calendar } from '@perennial/domain/contracts/calendar/rules';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

/** @throws DomainError `notFound` */
export const findCalendar = async (
  { calendars }: Pick<Store, 'calendars'>,
  scope: Scope,
  id: string,
  version?: number,
): Promise<Calendar> => {
  const calendar = await calendars.get(scope, id, version);
  if (calendar) return calendar;
  throw new DomainError(
    'notFound',
    version === undefined
      ? msg('calendar.notFound', { id })
      : msg('calendar.versionNotFound', { version: String(version), id }),
  );
};

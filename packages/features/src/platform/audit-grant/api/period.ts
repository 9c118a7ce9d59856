/** The period that comes with the role auditor, for a person or a key. */
import { isPeriod, periodRange } from '@perennial/domain/contracts/attainment/period';
import { invalidField } from '@perennial/domain/errors';
import type { Role, Scope } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';

/** A report's period is at most a year, but an audit may cover several. So each end is read by itself. */
const rangeOf = (name: string): Scope['period'] => {
  const ends = name.split('..').map((end) => (isPeriod(end) ? end : `${end}..${end}`));
  const [first = '', last = first] = ends;
  if (ends.length > 2 || !ends.every(isPeriod)) return undefined;
  const [{ from }, { to }] = [periodRange(first, defaultTimeZone), periodRange(last, defaultTimeZone)];
  return from < to ? { from, to } : undefined;
};

export const auditPeriodField = z
  .string()
  .max(40)
  .optional()
  .describe(
    'Required for the role auditor: the period whose records they may read and export, such as 2026, 2026-Q1 or 2026-03-01..2027-02-28, at UTC+08:00. It replaces their earlier period.',
  );

/** @throws DomainError `request.invalid` unless an auditor has a period, and any other role has none. */
export const auditPeriodOf = (role: Role, name: string | undefined): Pick<Scope, 'period'> => {
  if (role !== 'auditor') {
    if (name !== undefined) throw invalidField('/period', 'unexpected', msg('auditGrant.periodUnexpected'));
    return {};
  }
  const period = rangeOf(name ?? '');
  if (!period) throw invalidField('/period', 'required', msg('auditGrant.periodRequired'));
  return { period };
};

import { msg } from '@perennial/messages/message';
import { DomainError } from '../../errors.ts';
import type { Scope } from '../../scope/rules.ts';
import { coversPeriod } from './period.ts';

/** For what cannot be given in part, such as a bundle. @throws DomainError `auth.forbidden` beyond an auditor's period. */
export const requireCovered = (
  scope: Pick<Scope, 'period'>,
  name: string,
  from: number,
  to: number,
): void => {
  if (coversPeriod(scope, from, to)) return;
  const granted = [scope.period?.from, scope.period?.to].map((at) => new Date(at ?? 0).toISOString());
  throw new DomainError(
    'auth.forbidden',
    msg('auditGrant.period', { granted: granted.join(' – '), period: name }),
  );
};

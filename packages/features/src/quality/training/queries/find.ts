import type { Person } from '@perennial/domain/customers/register/schema';
import { notFound } from '@perennial/domain/errors';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import { may } from '@perennial/domain/platform/access/policy';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { TrainingStore } from './facts.ts';

/** The record of a course, with its person. @throws DomainError `notFound`, also for one that the caller may not see. */
export const findTraining = async (
  { identity, registers }: TrainingStore,
  scope: Scope,
  id: string,
): Promise<{ record: TrainingRecord; person: Person }> => {
  const record = await identity.training.get(scope, id);
  const person = record && (await registers.get(vendorOf(scope), 'people', record.person));
  const isShown =
    record?.method !== 'reading' &&
    (scope.customer === undefined || scope.customer === person?.customer) &&
    (may(scope, 'competence.read') || person?.id === scope.actor.id);
  if (!record || !person || !isShown || !overlapsPeriod(scope, record.date, record.expiresAt))
    throw notFound(msg('record.notFound', { id }));
  return { record, person };
};

/** Records that people attended a training: with or without a course, a mark and a price. */

import { DomainError, invalidField } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import { requiredCourse } from '@perennial/domain/platform/access/training';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Draw } from '@perennial/store/contracts/entitlement/draws';
import type { Session } from '@perennial/store/core/transaction';
import { chargeFor, contractToCharge, type PricedWork } from '../../../billing/statement/actions/price.ts';
import type { TrainingDeps } from './deps.ts';

type Deps = Pick<TrainingDeps, 'store' | 'now'>;

/** Each `path` names the field of the request. Only those of a `course` can get a certificate. */
export type Attendance = {
  held: { at: number; path: string };
  course?: string;
  attendees: { person: string; path: string }[];
};

type Certificate = Parameters<Deps['store']['identity']['training']['add']>[1];

/** With a `price`, neither the training nor its service request draws on the allowance. */
type Outcome = {
  certificates?: Certificate[];
  draws?: Draw[];
  price?: { work: PricedWork; amount: number; currency: string | undefined } | undefined;
};

export const checkAttendance = (scope: Scope, { held, course, attendees }: Attendance, now: number): void => {
  if (held.at > now) throw invalidField(held.path, 'range', msg('person.trainingInFuture'));
  if (course === undefined) return;
  // A record of such a course lets its holder sign, so a trainer alone must not be able to make one.
  if (Object.values(requiredCourse).includes(course) && !may(scope, 'training.write'))
    throw new DomainError('auth.forbidden', msg('training.gatesRoles', { course }));
  const own = attendees.find(({ person }) => person === scope.actor.id);
  if (own) throw invalidField(own.path, 'self', msg('person.ownTraining'));
};

/** `session` is the transaction that stores the training itself, if it has a record. Returns the certificates. */
export const recordAttendance = async (
  deps: Deps,
  session: Session | undefined,
  scope: Scope,
  attendance: Attendance,
  { certificates = [], draws = [], price }: Outcome,
): Promise<TrainingRecord[]> => {
  const { store, now } = deps;
  checkAttendance(scope, attendance, now());
  const stored: TrainingRecord[] = [];
  for (const one of certificates) stored.push(await store.identity.training.add(scope, one, session));
  if (!session) return stored;
  for (const draw of draws) {
    if (!price) await store.draws.settle(session, draw, true);
    else if (draw.serviceRequest) await store.draws.excludePriced(session, scope, draw.serviceRequest.no);
  }
  if (price) {
    const { work, amount, currency } = price;
    const charge = chargeFor(
      work,
      await contractToCharge(deps, scope, work, currency),
      { price: amount },
      now(),
    );
    await (await store.accountItems.within(session)).insertAll(scope, [charge], 'recorded');
  }
  return stored;
};

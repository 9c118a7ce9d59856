import { DomainError } from '@perennial/domain/errors';
import { personalKeyOf } from '@perennial/domain/platform/access/personal';
import type { TrainingRecord } from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { TrainingDeps } from '../../training/actions/deps.ts';
import { trainingFacts } from '../../training/queries/facts.ts';
import { standingsAt } from '../../training/rules/competence.ts';
import { type ControlledDocument, effectiveOf } from '../rules.ts';

/** A reading ends with its revision, not on a date. */
const never = Date.parse('9999-01-01T00:00:00Z');

/** Records that the caller has read the effective revision. A repeat returns the first record. */
export const confirmReading = async (
  { store, now }: Pick<TrainingDeps, 'store' | 'now'>,
  scope: Scope,
  document: ControlledDocument,
  number: number,
): Promise<TrainingRecord> => {
  const [{ no }, person, date] = [document, scope.actor.id, now()];
  const revision = effectiveOf(document);
  if (revision?.number !== number)
    throw new DomainError('revision.conflict', msg('document.readOutdated', { no, number }));
  const facts = await trainingFacts(store, scope, date, { person, item: no });
  const [member] = facts.people;
  if (!member) throw new DomainError('auth.forbidden', msg('training.personRequired'));
  const { reason, dueOn } = standingsAt(facts, date, true).find(({ item }) => item === no) ?? {};
  return store.identity.training.add(scope, {
    id: `${no}.${number}.${person}`,
    person,
    course: no,
    version: `${number}`,
    date,
    expiresAt: never,
    method: 'reading',
    roles: member.roles,
    reason,
    dueOn,
    confirmedAt: date,
    key: personalKeyOf(scope),
    documents: [{ no, revision: number, hash: revision.content.sha256 }],
  });
};

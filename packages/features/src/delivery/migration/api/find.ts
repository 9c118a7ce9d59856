import { type MigrationRefusal, refusals } from '@perennial/domain/delivery/migration/run/refusals/rules';
import { isOver, type MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { DomainError, notFound, refusedBy } from '@perennial/domain/errors';
import type { Person } from '@perennial/domain/platform/signature/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps, MigrationDeps } from '../../../api-deps.ts';
import { nameOf } from '../../../platform/people/actions/name-of.ts';
import type { Store } from '../../../store.ts';

export const tag = 'Migrations';

/** @throws DomainError `notFound` when absent or another's. */
export const findRun = async (
  { migrations }: Pick<Store, 'migrations'>,
  scope: Scope,
  no: string,
): Promise<MigrationRecord> => {
  const record = await migrations.get(scope, no);
  if (!record) throw notFound(msg('migration.notFound', { no }));
  return record;
};

export const ruleError = (refusal: MigrationRefusal): DomainError =>
  refusedBy('migration.refused', refusal, refusals[refusal]);

/** For what changes something that the run still has to account for. */
export const requireOpen = (record: MigrationRecord): void => {
  if (isOver(record)) throw ruleError('state.over');
};

export const migrationDeps = ({ migrations }: IntakeDeps): MigrationDeps => {
  if (!migrations) throw new DomainError('flow.unavailable', msg('migration.notConfigured'));
  return migrations;
};

/** Whoever writes a plan answers for it and signs none of its approvals: that takes a person. */
export const authorOf = async (store: Store, scope: Scope): Promise<Person> => {
  const { id, kind } = scope.actor;
  if (kind !== 'person' && kind !== 'customer')
    throw new DomainError('auth.forbidden', msg('plan.authorRequired'));
  return { id, name: await nameOf(store, scope, id) };
};

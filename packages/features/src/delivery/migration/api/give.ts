import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import { isOver, type MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { DomainError } from '@perennial/domain/errors';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { sendUnlessHeld } from '@perennial/feature-kit/http/restore-hold';
import type { IntakeDeps } from '../../../api-deps.ts';
import { onceStarted } from '../../../platform/flow/once-started.ts';
import { findRun, migrationDeps } from './find.ts';

export const saysOver = (e: unknown): boolean =>
  e instanceof DomainError && e.details.errors?.some(({ code }) => code === 'state.over') === true;

/** Gives a run its command, and answers the run as the store has it then. */
export const giveMigration = async (
  deps: IntakeDeps,
  scope: Scope,
  record: MigrationRecord,
  command: MigrationCommand,
): Promise<MigrationRecord> => {
  const { workflow, no } = record;
  const read = () => findRun(deps.store, scope, no);
  const isOpen = async (): Promise<boolean> => !isOver(await read());
  await sendUnlessHeld(deps.store.migrations, scope, { kind: 'migration', no }, command, () =>
    onceStarted(deps, { workflowId: workflow.id, what: 'run', isGone: saysOver, isOpen }, () =>
      migrationDeps(deps).command(workflow.id, { ...command, target: identityOf(record) }),
    ),
  );
  return read();
};

import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import { refusals } from '@perennial/domain/delivery/migration/run/refusals/rules';
import type { RunState } from '@perennial/domain/delivery/migration/run/rules';
import { type DomainError, refusedBy } from '@perennial/domain/errors';
import type { Client } from '@temporalio/client';
import { type Commanded, commandRun } from './command-run.ts';

const over = (): DomainError => refusedBy('migration.refused', 'state.over', refusals['state.over']);

/** As `commandRun`. @throws DomainError `migration.refused` with the rule */
export const commandMigration = (
  client: Client,
  workflowId: string,
  command: MigrationCommand,
  timeoutMs?: number,
): Promise<Commanded<RunState>> => commandRun(client, workflowId, command, over, timeoutMs);

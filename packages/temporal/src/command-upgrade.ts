import { type DomainError, refusedBy } from '@perennial/domain/errors';
import { type Display, describedAs, waveName } from '@perennial/domain/flow/display/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import type { UpgradeCommand } from '@perennial/domain/upgrade/run/commands/rules';
import { upgradeRefusals } from '@perennial/domain/upgrade/run/refusals/rules';
import type { UpgradeState } from '@perennial/domain/upgrade/run/rules';
import type { SiteCommand } from '@perennial/domain/upgrade/site/commands/rules';
import type { SiteState, SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { type Client, WithStartWorkflowOperation } from '@temporalio/client';
import { TypedSearchAttributes, type Workflow } from '@temporalio/common';
import { type Commanded, commandRun } from './command-run.ts';
import { asDomainError } from './failures.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';
import { updateIdOf } from './update-id.ts';

const over = (): DomainError => refusedBy('upgrade.refused', 'state.over', upgradeRefusals['state.over']);

/** As `commandRun`. @throws DomainError `upgrade.refused` with the rule */
export const commandUpgrade = (
  client: Client,
  workflowId: string,
  command: UpgradeCommand,
  timeoutMs?: number,
): Promise<Commanded<UpgradeState>> => commandRun(client, workflowId, command, over, timeoutMs);

export type CommandedSite = {
  record: Pick<SiteUpgrade, 'tenant' | 'upgrade' | 'site' | 'wave' | 'customer' | 'workflow'>;
  /** Nobody of its wave is left that could give the site its turn. */
  isFree: boolean;
  /** The vendor's language and time zone. */
  display?: Display;
  taskQueue?: string;
};

/**
 * Gives one site a command. Its workflow is started for it where none runs: a site that has ended takes commands, too.
 * @throws as `commandUpgrade`
 */
export const commandSite = async (
  client: Client,
  { record, isFree, display, taskQueue = taskQueues.flow }: CommandedSite,
  command: SiteCommand,
  timeoutMs = 5_000,
): Promise<Commanded<SiteState>> => {
  const { tenant, upgrade, site, wave, customer, workflow } = record;
  const parent = wave === 0 ? `upgrade/${tenant}/${upgrade}` : `wave/${tenant}/${upgrade}/${wave}`;
  const startWorkflowOperation = new WithStartWorkflowOperation('site-upgrade', {
    workflowId: workflow.id,
    taskQueue,
    args: [{ tenant, upgrade, site, parent: { workflowId: parent }, isFree }],
    workflowIdConflictPolicy: 'USE_EXISTING',
    workflowIdReusePolicy: 'ALLOW_DUPLICATE',
    typedSearchAttributes: new TypedSearchAttributes([
      { key: searchAttributes.tenant, value: tenant },
      { key: searchAttributes.kind, value: 'site-upgrade' },
      { key: searchAttributes.customer, value: customer },
      { key: searchAttributes.site, value: site },
    ]),
    ...describedAs({ no: upgrade, summary: summaryLine(upgrade, site, waveName(wave, display)) }, display),
    priority: { priorityKey: 2, fairnessKey: tenant.slice(0, 64) },
  });
  try {
    return await client.withDeadline(Date.now() + timeoutMs, () =>
      client.workflow.executeUpdateWithStart<Workflow, Commanded<SiteState>, [SiteCommand]>(command.name, {
        startWorkflowOperation,
        updateId: updateIdOf(command.id, command),
        args: [command],
      }),
    );
  } catch (e) {
    throw asDomainError(e);
  }
};

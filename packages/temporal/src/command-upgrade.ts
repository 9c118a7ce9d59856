import type { UpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { upgradeRefusals } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import type { UpgradeState } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteCommand } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { SiteState } from '@perennial/domain/delivery/upgrade/site/rules';
import { type DomainError, refusedBy } from '@perennial/domain/errors';
import { type Client, WithStartWorkflowOperation } from '@temporalio/client';
import type { Workflow } from '@temporalio/common';
import { type Commanded, commandRun } from './command-run.ts';
import { asDomainError } from './failures.ts';
import { type SiteStart, siteStart } from './start-site.ts';
import { updateIdOf } from './update-id.ts';

const over = (): DomainError => refusedBy('upgrade.refused', 'state.over', upgradeRefusals['state.over']);

/** As `commandRun`. @throws DomainError `upgrade.refused` with the rule */
export const commandUpgrade = (
  client: Client,
  workflowId: string,
  command: UpgradeCommand,
  timeoutMs?: number,
): Promise<Commanded<UpgradeState>> => commandRun(client, workflowId, command, over, timeoutMs);

/**
 * Gives one site a command. Its workflow is started for it where none runs: a site that has ended takes commands, too.
 * @throws as `commandUpgrade`
 */
export const commandSite = async (
  client: Client,
  site: SiteStart,
  command: SiteCommand,
  timeoutMs = 5_000,
): Promise<Commanded<SiteState>> => {
  const startWorkflowOperation = new WithStartWorkflowOperation('site-upgrade', siteStart(site));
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

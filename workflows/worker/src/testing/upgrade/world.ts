/** Upgrades with scripted activities on the shared server. */
import { randomUUID } from 'node:crypto';
import { siteUpgradeWorkflow } from '@perennial/definitions/delivery/site-upgrade/contract';
import { upgradeWorkflow } from '@perennial/definitions/delivery/upgrade/contract';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type {
  UpgradeCommandBodies,
  UpgradeCommandName,
} from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { openUpgrade } from '@perennial/domain/delivery/upgrade/run/open';
import type { SiteCommandBodies } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import type { Actor } from '@perennial/domain/scope/rules';
import { siteUpgradeWorkflowId, upgradeWorkflowId } from '@perennial/temporal/ids';
import { freshName } from '@perennial/testkit/stack/fresh';
import type { Client } from '@temporalio/client';
import { officeHours } from '../office-hours.ts';
import { type Server, scriptedWorkers } from '../scripted-workers.ts';
import { waitFor } from '../wait-for.ts';
import { scriptedUpgrade } from './scripted.ts';

const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };

export type UpgradeWorld = Awaited<ReturnType<typeof startUpgradeWorld>>;

export const startUpgradeWorld = async (server: Server) => {
  const script = scriptedUpgrade();
  const workers = await scriptedWorkers(server, 'upgrade', script.activities);
  const { client, taskQueue } = workers;
  const command = <N, B>(name: N, body: B) => ({
    id: randomUUID(),
    name,
    actor: lead,
    receivedAt: Date.now(),
    requestId: 'test',
    body,
  });

  const open = async (sites: string[], plan: UpgradePlan = aPlan()) => {
    const tenant = freshName('north');
    const no = freshName('U');
    const workflowId = upgradeWorkflowId(tenant, no);
    const author = { id: 'author', name: 'Author' };
    const opening = {
      tenant,
      no,
      plan,
      planHash: 'a'.repeat(64),
      author,
      workflowId,
      requestId: 'test',
      hours: officeHours,
    };
    const { record } = openUpgrade(opening, Date.now());
    script.plan(no, plan, sites);
    await client.workflow.start(upgradeWorkflow, { workflowId, taskQueue, args: [{ record }] });
    const handle = client.workflow.getHandle(workflowId);
    const siteHandle = (site: string) => client.workflow.getHandle(siteUpgradeWorkflowId(tenant, no, site));
    const run = () => script.run(no);
    return {
      tenant,
      no,
      handle,
      siteHandle,
      run,
      site: (site: string) => script.site(no, site),
      asked: (site: string) => script.asked(no, site),
      say: <N extends UpgradeCommandName>(name: N, body: UpgradeCommandBodies[N]) =>
        handle.executeUpdate(name, { args: [command(name, body)] }),
      sayTo: <N extends keyof SiteCommandBodies>(site: string, name: N, body: SiteCommandBodies[N]) =>
        siteHandle(site).executeUpdate(name, { args: [command(name, body)] }),
      until: (what: string, holds: () => boolean) =>
        waitFor(`${no}: ${what}`, () => run() !== undefined && holds()),
      sign: async (gate = 'plan'): Promise<void> => {
        const asked = () => run()?.approvals.find((a) => a.gate === gate && a.state === 'pending');
        await waitFor(`${no}: approval at ${gate}`, () => asked() !== undefined);
        const of = client.workflow.getHandle(`approval/${tenant}/${asked()?.no}`);
        await waitFor(`approval of ${no} to run`, () =>
          of.describe().then(
            () => true,
            () => false,
          ),
        );
        await of.executeUpdate('sign', { args: [{ signature: 'qiu', requestId: 'test' }] });
      },
    };
  };

  /** A site by itself, whose parent nobody is. */
  const openSite = async (plan: UpgradePlan = aPlan(), by: Client = client) => {
    const tenant = freshName('north');
    const upgrade = freshName('U');
    const site = 'acme';
    script.plan(upgrade, plan, [site]);
    const handle = await by.workflow.start(siteUpgradeWorkflow, {
      workflowId: siteUpgradeWorkflowId(tenant, upgrade, site),
      taskQueue,
      args: [
        { tenant, upgrade, site, parent: { workflowId: 'none' }, isFree: true, order: { name: 'begin' } },
      ],
    });
    return {
      handle,
      upgrade,
      record: () => script.site(upgrade, site),
      asked: () => script.asked(upgrade, site),
      say: <N extends keyof SiteCommandBodies>(name: N, body: SiteCommandBodies[N]) =>
        client.workflow.getHandle(handle.workflowId).executeUpdate(name, { args: [command(name, body)] }),
    };
  };
  return { ...workers, script, open, openSite };
};

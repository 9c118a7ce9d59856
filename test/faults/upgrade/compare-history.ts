/** What the workflows of an upgrade say of it and of its sites, held against the store. */

import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { onceOf, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { everyItem } from '@perennial/store/every-item';
import { siteUpgradeWorkflowId, upgradeWorkflowId } from '@perennial/temporal/ids';
import { openAside } from '@perennial/testkit/stack/aside';
import type { TestStack } from '@perennial/testkit/stack/start';

const scope: Scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'faults' };

const ofRun = ({ outcome, seq, sites, waves, approvals }: UpgradeRecord) => [
  outcome,
  seq,
  sites,
  waves,
  approvals,
];
const ofSite = ({ outcome, seq, attempt, steps, begun, rollback }: SiteUpgrade) => [
  outcome,
  seq,
  attempt,
  steps,
  begun,
  rollback,
];

/** What a site's trail tells twice, though it happened once. */
const toldTwice = async ({ audit }: Pick<Store, 'audit'>, no: string, site: string): Promise<string[]> => {
  const trail = await everyItem((page) => audit.stream(scope, `site-upgrade/${no}/${site}`, page));
  const once = trail.flatMap(({ action, changes }) => {
    const data = changes[0]?.new;
    const isObject = data !== null && typeof data === 'object' && !Array.isArray(data);
    return (isObject && onceOf({ kind: action.replace('site-upgrade.', ''), data })) || [];
  });
  return once.filter((name, i) => once.indexOf(name) !== i);
};

/** Answers what differs, in words. */
export const compareHistory = async (
  stack: TestStack,
  no: string,
  sites: readonly string[],
): Promise<string[]> => {
  const { store, temporal, close } = await openAside(stack);
  const recordOf = <T>(id: string): Promise<T> => temporal.client.workflow.getHandle(id).query<T>('record');
  const differing: string[] = [];
  const compare = (what: string, told: unknown, held: unknown): void => {
    const [a, b] = [JSON.stringify(told), JSON.stringify(held)];
    if (a !== b) differing.push(`${what}: its workflow says ${a}, and the store ${b}`);
  };
  try {
    const held = await store.upgrades.get(scope, no);
    compare(no, ofRun(await recordOf(upgradeWorkflowId(scope.tenant, no))), held && ofRun(held));
    for (const site of sites) {
      const stored = await store.siteUpgrades.get(scope, no, site);
      const told = await recordOf<SiteUpgrade>(siteUpgradeWorkflowId(scope.tenant, no, site));
      compare(`${no} ${site}`, ofSite(told), stored && ofSite(stored));
      for (const name of await toldTwice(store, no, site))
        differing.push(`${no} ${site}: the trail tells "${name}" twice`);
    }
    return differing;
  } finally {
    await close();
  }
};

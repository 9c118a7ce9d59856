import { recordQuery } from '@perennial/definitions/site-upgrade/contract';
import { isSameRecord } from '@perennial/domain/flow/identity/rules';
import { isSiteOver, type SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import type { Subject } from './compare.ts';
import { type Note, type Reconciling, scopeOf } from './context.ts';

/**
 * A site's workflow writes most steps in local activities, whose inputs the history lacks. Its state is therefore queried,
 * which needs a worker, and its events cannot be recovered.
 */
export const compareSite = async (
  { store, client, dryRun }: Reconciling,
  { workflowId, tenant, no, closed }: Subject,
  note: Note,
): Promise<void> => {
  const site = workflowId.slice(workflowId.lastIndexOf('/') + 1);
  const read = () => store.siteUpgrades.get(scopeOf(tenant), no, site);
  const before = await read();
  if (before && closed && isSiteOver(before)) return;
  const record = await client.withDeadline(Date.now() + 10_000, () =>
    client.workflow.getHandle(workflowId).query<SiteUpgrade>(recordQuery),
  );
  const stored = await read();
  if (stored && !isSameRecord(stored, record))
    return note(
      'unresolved',
      `the workflow belongs to another upgrade that was also numbered ${no}; check ${site}`,
    );
  if (stored && stored.seq >= record.seq) return;
  const runId = record.workflow.runId ?? '';
  if (!dryRun) await store.siteUpgrades.flush({ workflowId, runId, record, events: [], deliveries: [] });
  note('recovered', `the state of the site: ${record.state}`);
  note(
    'unresolved',
    `the evidence of its latest steps is lost; check the installed version of ${site} in the register`,
  );
};

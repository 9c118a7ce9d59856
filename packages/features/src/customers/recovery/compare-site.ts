import { recordQuery } from '@perennial/definitions/delivery/site-upgrade/contract';
import { holdsSite, isSiteOver, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { isSameRecord } from '@perennial/domain/platform/flow/identity/rules';
import { type Subject, statusOf } from './compare.ts';
import { type Note, type Reconciling, scopeOf, siteOf } from './context.ts';
import { restartSite } from './restart-run.ts';

/**
 * A site's workflow writes most steps in local activities, whose inputs the history lacks. Its state is therefore queried,
 * which needs a worker, and its events cannot be recovered.
 */
const recoverState = async (
  { store, client, dryRun }: Reconciling,
  { workflowId, tenant, no }: Subject,
  note: Note,
): Promise<void> => {
  const site = siteOf(workflowId);
  const record = await client.withDeadline(Date.now() + 10_000, () =>
    client.workflow.getHandle(workflowId).query<SiteUpgrade>(recordQuery),
  );
  const stored = await store.siteUpgrades.get(scopeOf(tenant), no, site);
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

export const compareSite = async (context: Reconciling, subject: Subject, note: Note): Promise<void> => {
  const { workflowId, tenant, no, closed } = subject;
  const read = () => context.store.siteUpgrades.get(scopeOf(tenant), no, siteOf(workflowId));
  const before = await read();
  if (before && closed && isSiteOver(before)) return;
  const status = await statusOf(context, workflowId);
  // The state of a run that was stopped may be wrong, or fail to replay.
  const isIntact = status === 'RUNNING' || status === 'COMPLETED';
  if (isIntact || (status && !before)) await recoverState(context, subject, note);
  const stored = await read();
  if (!stored || status === 'RUNNING' || isSiteOver(stored) || stored.state === 'planned') return;
  if (isIntact && (context.dryRun || !holdsSite(stored))) return;
  const obstacle = await restartSite(context, stored);
  if (obstacle) note('unresolved', obstacle);
  else
    note(
      'restarted',
      status ? `its workflow had ended as ${status.toLowerCase()}` : 'its workflow was missing',
    );
};

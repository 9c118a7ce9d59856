/**
 * Completes the backup of a signed loss in a rollback that an earlier release began. Other rollbacks use `save-copy.ts`.
 * A step that prints `backup=LOCATION` uses a new location each time. Any other may
 * write to a fixed name. It would then overwrite the backup from before the upgrade, which the rollback may need, and be
 * overwritten by the next attempt. Its files are therefore copied.
 */

import { callTool } from '@perennial/connectors/upgrade/tools/call';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { printedLocation } from '@perennial/domain/delivery/upgrade/safety-copy/method';
import type { SiteEvidence } from '@perennial/domain/delivery/upgrade/site/rules';
import type { OrderOutcome } from '@perennial/domain/delivery/upgrade/target/rules';
import { english } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import { orderKey } from './order-key.ts';

type BackupRun = { key: string; location: string | undefined; lastLine: string | undefined };

const lastBackup = ({ plan, record }: OpenSite, evidence: readonly SiteEvidence[]): BackupRun | undefined => {
  const { id } = plan.recipe.backup;
  const run = evidence.findLast(({ what }) => what === `run ${id}`);
  const printed = run?.results[0]?.evidence.split('\n').slice(1) ?? [];
  return (
    run && {
      key: orderKey({ ...record, attempt: run.attempt }, id, 'run'),
      location: printedLocation(printed.join('\n')),
      lastLine: printed.at(-1)?.slice(0, 500),
    }
  );
};

const backupsAt = async (
  { store }: SiteDeps,
  site: OpenSite,
): Promise<{ first?: BackupRun; last?: BackupRun }> => {
  const evidence = await store.siteUpgrades.evidence(site.record);
  const installed = evidence.findLastIndex(({ what }) => what === `run ${site.plan.recipe.apply[0]?.id}`);
  return { first: lastBackup(site, evidence.slice(0, installed + 1)), last: lastBackup(site, evidence) };
};

const copy = async (site: OpenSite, key: string, restoreKey?: string): Promise<string | undefined> =>
  (await callTool(site, { tool: 'keepBackup', key, restoreKey, timeoutMs: site.leftMs() })).keepBackup;

export const protectFirstBackup = async (deps: SiteDeps, site: OpenSite): Promise<void> => {
  const { first } = await backupsAt(deps, site);
  if (first && !first.location) await copy(site, first.key);
};

/** Returns where the backup is. */
export const keepLossBackup = async (deps: SiteDeps, site: OpenSite): Promise<string> => {
  const { first, last } = await backupsAt(deps, site);
  if (last?.location) return last.location;
  const found = last ? [await copy(site, last.key, first?.key), last.lastLine] : [];
  return (
    found.filter(Boolean).join(' · ') || english('data.backupUnnamed', { step: site.plan.recipe.backup.id })
  );
};

const reportedError = /\b(error|fatal)( \d+)?:|no space left on device|: (command )?not found|错误[:：]/i;

/** In a version 1 plan, `pg_dump | gzip` exits with 0 although the dump has failed. */
export const failOnErrorOutput = ({ version }: UpgradePlan, outcome: OrderOutcome): OrderOutcome =>
  version === 1 && outcome.result === 'done' && reportedError.test(outcome.output)
    ? { ...outcome, result: 'failed', exitCode: undefined }
    : outcome;

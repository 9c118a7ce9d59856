import { msOf } from '@perennial/domain/contracts/contract/duration/parse';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';

type Records = Pick<Store, 'backupPolicies' | 'contracts' | 'drills' | 'securityReviews' | 'patchStatuses'>;

/** Both are undefined for a site without a backup policy. */
export const backupHealth = async (
  { backupPolicies }: Pick<Records, 'backupPolicies'>,
  scope: Scope,
  site: string,
) => {
  const { settings, evidence } = (await backupPolicies.get(scope, site)) ?? {};
  return {
    lastGoodAt: evidence?.lastGoodAt,
    maxAgeMs: settings && msOf(settings.maxBackupAge ?? settings.rpo),
  };
};

export type RecoveryFigures = {
  backups: number;
  backupsFailed: number;
  drillsPassed: number;
  /** Includes inconclusive drills. */
  drillsFailed: number;
  drillsManual?: number;
  worstRpoMs?: number;
  worstRtoMs?: number;
  reviews: number;
  /** Pairs of a site and an advisory that were not patched when the period ended. */
  advisoriesOpen: number;
};

/** What was done for the backups and the security of a contract's customer in [from, to). */
export const recoveryFigures = async (
  store: Records,
  { tenant, requestId }: Scope,
  { id: contract, customer }: { id: string; customer: string },
  { from, to }: { from: number; to: number },
): Promise<RecoveryFigures> => {
  const scope = { tenant, customer, requestId, actor: systemActor };
  const cover = await store.contracts.siteCover(scope, { id: contract, customer });
  const within = (site: string, at: number | undefined): boolean =>
    at !== undefined && at >= from && at < to && cover.has(site, at);
  const backups = (await store.backupPolicies.list(scope)).items.flatMap(({ id, evidence }) =>
    (evidence?.backups ?? []).filter(({ finishedAt }) => within(id, finishedAt)),
  );
  const drills = (await store.drills.list(scope)).items.filter(
    ({ site, endedAt, result }) => result && within(site, endedAt),
  );
  const results = drills.flatMap(({ result }) => result ?? []);
  const drillsManual = drills.filter(({ plan }) => plan.manual).length;
  const exposures = (await store.patchStatuses.list(scope)).items
    .filter(({ id }) => cover.has(id, to - 1))
    .flatMap((site) => site.exposures);
  const [rpos, rtos] = [
    results.flatMap(({ rpoMs }) => rpoMs ?? []),
    results.flatMap(({ rtoMs }) => rtoMs ?? []),
  ];
  const drillsPassed = results.filter(({ outcome }) => outcome === 'passed').length;
  return {
    backups: backups.length,
    backupsFailed: backups.filter(({ ok }) => !ok).length,
    drillsPassed,
    drillsFailed: results.length - drillsPassed,
    ...(drillsManual > 0 && { drillsManual }),
    ...(rpos.length > 0 && { worstRpoMs: Math.max(...rpos) }),
    ...(rtos.length > 0 && { worstRtoMs: Math.max(...rtos) }),
    reviews: (await store.securityReviews.list(scope)).items.filter(
      ({ site, openedAt, checks }) => within(site, openedAt) && checks.length > 0,
    ).length,
    advisoriesOpen: exposures.filter(({ since, closedAt = to }) => since < to && closedAt >= to).length,
  };
};

/** Retrying an upgrade that failed sites have stopped tries those sites again. Going on without them is an `accept`. */

import {
  isAboutSites,
  pilotFinding,
  waveBlockerStep,
} from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import type { UpgradeEnvelope } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { refusedBy } from '@perennial/domain/errors';
import { identityOf } from '@perennial/domain/platform/flow/identity/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps } from '../../../api-deps.ts';
import { findUpgrade, upgradeDeps } from './find.ts';
import { giveUpgrade } from './give.ts';

const pageSize = 200;

const failedSites = async (
  { store }: IntakeDeps,
  scope: Scope,
  run: UpgradeRecord,
): Promise<SiteUpgrade[]> => {
  const lacksPilot = run.blockers.some(({ finding }) => finding === pilotFinding);
  const isBlocking = (wave: number): boolean =>
    wave > 0 &&
    (lacksPilot || run.blockers.some((one) => isAboutSites(one) && one.step === waveBlockerStep(wave)));
  const failed: SiteUpgrade[] = [];
  let cursor: string | undefined;
  do {
    const page = await store.siteUpgrades.list(scope, run.no, { limit: pageSize, cursor });
    failed.push(
      ...page.items.filter(
        ({ wave, outcome }) => isBlocking(wave) && (outcome === 'rolled-back' || outcome === 'failed'),
      ),
    );
    cursor = page.nextCursor;
  } while (cursor);
  return failed;
};

/** @throws DomainError `upgrade.refused` if a site refuses, or if there is nothing to retry. */
export const retryUpgrade = async (
  deps: IntakeDeps,
  scope: Scope,
  run: UpgradeRecord,
  command: UpgradeEnvelope<'retry'>,
): Promise<UpgradeRecord> => {
  const waiting = run.abort || run.rollback ? undefined : run.blockers.find(isAboutSites);
  if (!waiting) return giveUpgrade(deps, scope, run, command);
  const sites = await failedSites(deps, scope, run);
  const hasOthers = !run.blockers.every(isAboutSites);
  if (sites.length === 0 && !hasOthers)
    throw refusedBy(
      'upgrade.refused',
      'site.noneFailed',
      msg('upgrade.noFailedSite', { finding: waiting.finding ?? '' }),
    );
  for (const record of sites)
    await upgradeDeps(deps).commandSite(
      { record, isFree: false },
      { ...command, target: identityOf(record) },
    );
  return hasOthers ? giveUpgrade(deps, scope, run, command) : findUpgrade(deps.store, scope, run.no);
};

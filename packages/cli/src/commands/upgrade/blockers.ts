/** What blocks an upgrade or one of its sites, with the commands that resolve it. */

import { locale, named, t } from '@perennial/cli-kit/language';
import { formatTime, joined, labelled, lines } from '@perennial/cli-kit/output/format';
import { awaitingApproval } from '@perennial/cli-kit/output/live';
import type { HeldRollback, SiteBlocker, SiteProgress, SiteUpgrade, Upgrade } from '@perennial/client/client';
import { isAboutSites, pilotFinding } from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import { siteLabel } from '@perennial/domain/delivery/upgrade/site/rules';
import { openHold } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { stepName } from '@perennial/messages/delivery/upgrade-step';
import { lossText } from './loss.ts';

export const blockerLine = ({ step, reason }: SiteBlocker): string => {
  const wave = /^wave (\d+)$/.exec(step)?.[1];
  const name = wave ? t('upgrade.wave', { wave }) : stepName(locale(), step);
  return labelled(name === step ? named('siteStage', step) : name, reason);
};

const remedy = (args: string, effect?: string): string =>
  `    perennial upgrade ${args}${effect ? `   # ${effect}` : ''}`;

const problem = (text: string): string => `! ${oneLine(text)}`;

const retry = (target: string): string => remedy(`retry ${target}`, t('upgrade.remedy.retry'));

const accept = (target: string, { waivable, finding }: SiteBlocker): string | false =>
  waivable && remedy(`accept ${target} --finding '${finding}'`, t('upgrade.remedy.accept'));

type Site = SiteUpgrade | SiteProgress;

/** The progress gives only the rollback's reason; the site's record also says whether it has ended. */
const isRollingBack = ({ rollback }: Site): boolean =>
  rollback !== undefined && (typeof rollback === 'string' || rollback.endedAt === undefined);

/** A site's name with what matters for a decision: whether it is rolling back, and since when it is down. */
export const blockedSiteText = (site: Site): string => {
  const status = joined(
    '; ',
    isRollingBack(site) && t('upgrade.rollingBack'),
    site.downSince && t('upgrade.downSince', { time: formatTime(site.downSince) }),
  );
  return joined(' ', siteLabel(site), status && `(${status})`);
};

/** The production sites whose users are offline. Nobody works at the site of a rehearsal. */
export const offlineLines = (sites: readonly SiteProgress[]): string[] =>
  sites.flatMap((site) => (site.wave > 0 && site.downSince ? problem(blockedSiteText(site)) : []));

/** The approval was rejected, has expired or could not be opened. */
const isUnsignable = ({ reasonCode }: SiteBlocker): boolean =>
  reasonCode === 'site.lossNotAccepted' || reasonCode === 'run.approvalNotOpened';

const heldText = (target: string, { site, blockers }: Site, { loss, approval }: HeldRollback): string =>
  loss
    ? lines(
        lossText('held', site, loss),
        remedy(`retry ${target}`, t('upgrade.remedy.fixForward')),
        remedy(`keep ${target}`, t('upgrade.remedy.keep')),
        blockers.some(isUnsignable)
          ? remedy(`rollback ${target}`, t('upgrade.remedy.requestAgain'))
          : `    perennial approve ${approval}   # ${t('upgrade.remedy.signLoss')}`,
      )
    : lines(`… ${t('upgrade.loss.counting', { site })}`, remedy(`show ${target}`));

/** A counted loss has not been saved yet, so nothing has been undone. */
const canKeep = ({ rollback, blockers }: Site): boolean =>
  typeof rollback === 'object' &&
  rollback.loss !== undefined &&
  !rollback.loss.backup &&
  blockers.some(({ finding }) => finding === 'site.copy');

export const awaitedText = ({ task }: Site): string =>
  task ? `${manualStepMessages(locale())('waiting', { role: named('role', task.role) })} (${task.id})` : '';

export const siteBlockersText = (no: string, site: Site): string => {
  const target = `${no} --site ${site.site}`;
  const problems = site.blockers.map((one) => problem(labelled(blockedSiteText(site), blockerLine(one))));
  if (site.heldRollback) return lines(...problems, heldText(target, site, site.heldRollback));
  if (site.task)
    problems.push(
      lines(problem(labelled(blockedSiteText(site), awaitedText(site))), remedy(`task ${target}`)),
    );
  if (site.blockers.length === 0) return lines(...problems);
  const begun = site.blockers.find(({ mayHaveRun }) => mayHaveRun);
  const isUnchanged = !begun && (site.stage === 'pre-flight' || site.stage === 'backup');
  return lines(
    ...problems,
    begun
      ? begun.verdict !== 'failed' && remedy(`retry ${target}`, t('upgrade.remedy.askSite'))
      : retry(target),
    ...site.blockers.map((one) => accept(target, one)),
    'writerHolds' in site &&
      openHold(site) &&
      remedy(`release-writers ${target}`, t('upgrade.remedy.releaseWriters')),
    canKeep(site) && remedy(`keep ${target}`, t('upgrade.remedy.keep')),
    isUnchanged && remedy(`skip ${target}`, t('upgrade.remedy.skip')),
    // During a rollback, `retry` is what restores the old version.
    !isUnchanged && !isRollingBack(site) && remedy(`rollback ${target}`, t('upgrade.remedy.rollback')),
    begun && remedy(`retry ${target} --run-again`, t('upgrade.remedy.runAgain')),
  );
};

export const upgradeBlockersText = ({ no, state, approvals, blockers, sites }: Upgrade): string =>
  lines(
    state === 'ready' && lines(problem(t('upgrade.notStarted')), remedy(`start ${no}`)),
    state === 'paused' && lines(problem(t('upgrade.paused')), remedy(`resume ${no}`)),
    ...approvals.map(
      (one) =>
        one.state === 'pending' &&
        lines(
          awaitingApproval([one.no]),
          remedy(`approve ${no}`),
          `    perennial approvals show ${one.no}   # ${t('upgrade.remedy.whoSigns')}`,
        ),
    ),
    ...blockers.flatMap((one) => [
      problem(blockerLine(one)),
      ...(isAboutSites(one)
        ? [
            remedy(`show ${no} --sites`),
            sites.open < sites.total && remedy(`retry ${no}`, t('upgrade.remedy.retrySite')),
            remedy(`postpone ${no} --site SITE --until DATE`, t('upgrade.remedy.retryLater')),
            remedy(
              `accept ${no} --finding ${one.finding}`,
              t(`upgrade.remedy.${one.finding === pilotFinding ? 'withoutPilot' : 'continue'}`),
            ),
          ]
        : [
            retry(no),
            accept(no, one),
            one.finding === 'rehearsal' && remedy(`abort ${no}`, t('upgrade.remedy.correct')),
          ]),
    ]),
  );

/** Why a step is being retried. Empty if the site is making progress. */
export const stallText = ({ heldUp }: Site): string =>
  heldUp ? t(`upgrade.stalled.${heldUp.by}`, { what: heldUp.what }) : '';

export const stallLines = (sites: readonly Site[]): string[] =>
  sites.flatMap((site) => (site.heldUp ? oneLine(`… ${labelled(siteLabel(site), stallText(site))}`) : []));

/** When the window opens that a site is waiting for. */
export const awaitedWindow = ({ state, window }: Site): string | undefined =>
  state === 'waiting' || state === 'parked' ? window?.from : undefined;

export const windowText = (from: string): string => t('upgrade.windowOpens', { time: formatTime(from) });

/** One line for each future window, with the sites that wait for it. */
export const windowsText = (sites: readonly Site[], now: number): string =>
  lines(
    ...[...Map.groupBy(sites, awaitedWindow)].map(
      ([from, group]) =>
        from &&
        Date.parse(from) > now &&
        oneLine(`… ${labelled(group.map(siteLabel).join(', '), windowText(from))}`),
    ),
  );

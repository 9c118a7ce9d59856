import { isNotifiedRunEvent, upgradeText } from '@perennial/compose/upgrade';
import type { UpgradeRecordActivities } from '@perennial/definitions/delivery/upgrade/activities';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { joined } from '@perennial/domain/platform/flow/parts/rules';
import { type NotifiedRun, runNotifications } from '../../platform/flow/notifications.ts';
import type { UpgradeDeps } from './deps.ts';
import { draftUpgradeApproval } from './draft-approval.ts';
import { missedStartRecipients, type RecipientDeps } from './missed-start-recipients.ts';
import { scopeOf } from './open-upgrade.ts';
import { siteNamesIn } from './site-names.ts';
import { openWave } from './time-waves.ts';

export type UpgradeRecordDeps = RecipientDeps & { origin: () => { workflowId: string; runId: string } };

const hasNoOutcomeMail = (site: SiteUpgrade | undefined): boolean =>
  site === undefined || site.stages.length === 0 || site.outcome === 'skipped';

/** It has begun with its users online, and is about to be skipped or rolled back. */
const isUndecided = (site: SiteUpgrade | undefined): boolean =>
  !hasNoOutcomeMail(site) &&
  site?.outcome === undefined &&
  site?.downSince === undefined &&
  !site?.downtimeMs;

/** Cancels the notices for the sites that will not be upgraded. The other sites' outcomes have their own mails. */
const cancelNotices = async (
  { store }: Pick<UpgradeDeps, 'store'>,
  of: { tenant: string; no: string },
): Promise<void> => {
  const scope = scopeOf(of);
  for (const notice of await store.changeNotices.ofSubject(scope, { type: 'upgrade', id: of.no })) {
    const sites = await Promise.all(notice.sites.map((site) => store.siteUpgrades.get(scope, of.no, site)));
    const cancelled = notice.sites.filter((_, i) => hasNoOutcomeMail(sites[i]));
    if (cancelled.length > 0 && !sites.some(isUndecided))
      await store.changeNotices.callOff(notice, cancelled.length < sites.length ? cancelled : undefined);
  }
};

/** Writes a run's read model, events and notifications. Retried through a store outage. */
const projectUpgrade =
  (deps: UpgradeRecordDeps): UpgradeRecordActivities['projectUpgrade'] =>
  async (projection, ...parts) => {
    const { record, events } = joined(projection, parts);
    const { store, origin, now } = deps;
    const { tenant, customer = '', no, author, workflow } = record;
    // A stopped wave also blocks the run, which needs no second mail.
    const stopped = events.flatMap(({ kind, data }) => (kind === 'wave-stopped' ? `wave ${data.wave}` : []));
    const notified = events.filter(
      ({ kind, data }) => isNotifiedRunEvent(kind) && !stopped.includes(String(data.step)),
    );
    const others: NotifiedRun['others'] = notified.some(({ kind }) => kind === 'start-missed')
      ? { 'start-missed': await missedStartRecipients(deps, record) }
      : {};
    const about = { tenant, customer, no, author: author.id, workflowId: workflow.id, others };
    const sites = await siteNamesIn(store.registers, record, notified);
    const deliveries = await runNotifications(
      { registers: store.registers, now },
      about,
      notified,
      (event, locale) => upgradeText(event, record, locale, { sites }),
    );
    await store.upgrades.flush({ ...origin(), record, events, deliveries });
    if (record.outcome === 'aborted' || record.outcome === 'rolled-back')
      await cancelNotices(deps, { tenant, no });
  };

export const upgradeRecords = (deps: UpgradeRecordDeps): UpgradeRecordActivities => ({
  openWave: openWave(deps),
  draftUpgradeApproval: draftUpgradeApproval(deps),
  projectUpgrade: projectUpgrade(deps),
});

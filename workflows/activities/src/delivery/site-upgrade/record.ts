import { isNotifiedSiteEvent, isUrgentSiteEvent, siteText } from '@perennial/compose/upgrade';
import type {
  OpenedSite,
  SiteRecordActivities,
  SiteRef,
} from '@perennial/definitions/delivery/site-upgrade/activities';
import { nextWindow } from '@perennial/domain/delivery/freeze/windows';
import { heldStep } from '@perennial/domain/delivery/upgrade/loss/rules';
import { stepTitles } from '@perennial/domain/delivery/upgrade/manual/describe';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { copiedSite, rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { renewalOf } from '@perennial/domain/delivery/upgrade/site/renewal/renew';
import { isRehearsal, type SiteEvent, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { followingTerms, siteTermsOf, termsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { inParts, joined } from '@perennial/domain/platform/flow/parts/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { outcomeOf, storedApprovals } from '@perennial/features/customers/recovery/stored-approvals';
import { refreshSite } from '@perennial/features/quality/revalidation/actions/refresh';
import { asText, msg, type Text } from '@perennial/messages/message';
import { siteSchedule } from '@perennial/store/delivery/site/schedule';
import { permanentFailure } from '../../platform/flow/failure.ts';
import { runNotifications } from '../../platform/flow/notifications.ts';
import { customerMail } from './customer-mail.ts';
import type { SiteDeps } from './deps.ts';
import { fixMail } from './fix-mail.ts';
import { draftLossApproval } from './loss-approval.ts';
import { hasWritingProbes } from './requirements.ts';
import { taskMail } from './task-mail.ts';

export type SiteRecordDeps = Pick<SiteDeps, 'store'> & {
  origin: () => { workflowId: string; runId: string };
  now: () => number;
};

const missing = (what: Text | string): Error => permanentFailure(asText(what), 'notFound');

const readSite =
  ({ store }: SiteRecordDeps) =>
  async ({ tenant, upgrade, site }: Omit<SiteRef, 'planHash' | 'attempt'>): Promise<OpenedSite> => {
    const scope = { tenant, actor: systemActor, requestId: upgrade };
    const record = await store.siteUpgrades.get(scope, upgrade, site);
    if (!record) throw missing(`${upgrade} has no site ${site}`);
    const stored = await store.upgrades.plan(tenant, record.planHash);
    if (!stored) throw missing(`the plan ${record.planHash} of ${upgrade} is not in the store`);
    const rehearsedBy = async ({ rehearsal }: UpgradePlan): Promise<SiteUpgrade | undefined> =>
      record.wave === 0 ? undefined : store.siteUpgrades.get(scope, upgrade, rehearsalId(rehearsal));
    let terms = siteTermsOf(stored.plan, await rehearsedBy(stored.plan));
    if (copiedSite(site)) terms.scratch = stored.plan.recipe.scratch?.map(termsOf) ?? [];
    if (record.wave === 0 && hasWritingProbes(stored.plan, record)) terms.testsWrite = true;
    if (record.rehearsed) terms = followingTerms(terms);
    if (record.outcome === undefined)
      return { record, terms, approvals: (await storedApprovals(store, record)).map(outcomeOf) };
    const run = await store.upgrades.get(scope, upgrade);
    const now = run && (await store.upgrades.plan(tenant, run.planHash));
    if (!run || !now) throw missing(`${upgrade} or its plan is not in the store`);
    if (record.wave === 0 && run.staging === 'stays' && !copiedSite(site)) terms.followsOnRetry = true;
    const { ring } = (await store.registers.get(scope, 'sites', site)) ?? {};
    const rehearsed = await rehearsedBy(now.plan);
    const renewal = renewalOf(record, {
      run,
      plan: now.plan,
      ...(ring === undefined ? {} : { ring }),
      ...(rehearsed ? { rehearsed } : {}),
    });
    return { record, terms, ...(renewal ? { renewal } : {}) };
  };

/** The parts are consistent because nothing writes the record while its workflow loads it. */
const openSite = (deps: SiteRecordDeps): Pick<SiteRecordActivities, 'openSite' | 'openSitePart'> => {
  const read = readSite(deps);
  return {
    openSite: async (of) => {
      const [first, ...parts] = inParts(await read(of));
      return { ...first, ...(parts.length === 0 ? {} : { parts: parts.length }) };
    },
    openSitePart: async ({ part, ...of }) => {
      const [, ...parts] = inParts(await read(of));
      const found = parts[part];
      if (!found) throw missing(`${of.upgrade} ${of.site} has no part ${part}: it was written to meanwhile`);
      return found;
    },
  };
};

const always = 365 * 86_400_000;

const windowOf =
  ({ store }: SiteRecordDeps): SiteRecordActivities['nextWindow'] =>
  async ({ tenant, upgrade, site, at, needMs, extra, passFreeze, rehearsal }) => {
    const scope = { tenant, actor: systemActor, requestId: upgrade };
    const anyTime = { window: { from: at, to: at + always, endsWith: 'window' } } as const;
    if (copiedSite(site)) return anyTime;
    const schedule = await siteSchedule(store, scope, site);
    if (!schedule) throw missing(msg('site.removed', { site }));
    const { windows } = schedule;
    if (rehearsal && windows.weekly.length + windows.extra.length === 0) return anyTime;
    const agreed = { ...schedule, windows: { ...windows, extra: [...windows.extra, ...extra] } };
    const window = nextWindow(agreed, at, needMs, { emergency: passFreeze });
    return window ? { window } : {};
  };

/** A rehearsal's rollback is expected, and so is the staging site's success afterwards. The upgrade reports a rehearsal that ends in failure. */
const isNewsForStaff = ({ kind, data }: SiteEvent, record: SiteUpgrade): boolean =>
  isRehearsal(record)
    ? kind === 'blocked' || data.step === interruptedStep
    : isNotifiedSiteEvent(kind) && (record.wave > 0 || kind !== 'done');

/** A failed check waits for nobody while its rollback's loss is counted. The result of the count is the news. */
const awaitsCount = ({ kind, data, at }: SiteEvent, events: readonly SiteEvent[]): boolean =>
  kind === 'blocked' &&
  data.step !== heldStep &&
  events.some((one) => one.kind === 'rollback-held' && one.at === at);

/** Writes a site's read model, events and notifications. Retried through a store outage. */
const projectSite =
  (deps: SiteRecordDeps): SiteRecordActivities['projectSite'] =>
  async (projection, ...parts) => {
    const { record, events } = joined(projection, parts);
    const { store, origin, now } = deps;
    const { tenant, customer, upgrade, workflow } = record;
    const alerts = events.filter(isUrgentSiteEvent);
    const news = events.filter((event) => !awaitsCount(event, events));
    const notified = news
      .filter((event) => !isUrgentSiteEvent(event))
      .filter((event) => isNewsForStaff(event, record));
    const scope = { tenant, actor: systemActor, requestId: upgrade };
    const run = notified.length + alerts.length === 0 ? undefined : await store.upgrades.get(scope, upgrade);
    const about = { tenant, customer, no: upgrade, workflowId: workflow.id, author: run?.author.id ?? '' };
    const site = (run && (await store.registers.get(scope, 'sites', record.site)))?.name ?? record.site;
    const plan = run && (await store.upgrades.plan(tenant, record.planHash))?.plan;
    const sites = new Map([[record.site, site]]);
    const deliveriesOf = (some: typeof events, isUrgent: boolean) =>
      runNotifications({ registers: store.registers, now }, { ...about, isUrgent }, some, (event, locale) =>
        siteText(event, { ...record, site }, locale, {
          sites,
          ...(plan && { steps: stepTitles(plan, locale) }),
        }),
      );
    const deliveries = [
      ...(await deliveriesOf(notified, false)),
      ...(await deliveriesOf(alerts, true)),
      ...(await taskMail(store, record, events, now())),
      ...(await fixMail(store, record, events, now())),
      ...(await customerMail(store, record, news, now())),
    ];
    await store.siteUpgrades.flush({ ...origin(), record, events, deliveries });
    if (record.wave > 0 && record.outcome !== undefined) await refreshSite(store, record);
  };

export const siteRecords = (deps: SiteRecordDeps): SiteRecordActivities => ({
  ...openSite(deps),
  draftLossApproval: draftLossApproval(deps),
  nextWindow: windowOf(deps),
  projectSite: projectSite(deps),
});

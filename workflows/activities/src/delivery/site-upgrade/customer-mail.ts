import type { NoticeText } from '@perennial/compose/notice';
import { customerOutcomeOf, finalLossOf, siteOutcomeText } from '@perennial/compose/site-outcome';
import { siteSkippedText, siteSlotText } from '@perennial/compose/site-slot';
import type { SiteEvent, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { nextSlot } from '@perennial/features/delivery/upgrade/queries/slot';
import type { Locale } from '@perennial/messages/translate';
import { notify, type Recipient } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { changeRecipients, ownersOf } from '@perennial/store/platform/notification/recipients';
import type { SiteDeps } from './deps.ts';

const addressOf = ({ id, contacts }: Recipient): string => contacts?.email?.toLowerCase() ?? id;

type Mail = {
  key: string;
  toOwners?: boolean;
  text: (named: SiteUpgrade, reader: { locale: Locale; timeZone: string }) => NoticeText;
};

const outcomeMail = (record: SiteUpgrade, events: readonly SiteEvent[]): Mail | undefined => {
  const outcomes = events.flatMap((event) => customerOutcomeOf(event, record) ?? []);
  const outcome = outcomes.includes('kept') ? 'kept' : outcomes.at(-1);
  return (
    outcome && {
      // Once for each downtime: a site can be blocked repeatedly, and ends again when a rollback is withdrawn.
      key: `${outcome}-${record.downtimeMs}`,
      toOwners: finalLossOf(record) !== undefined || outcome === 'kept',
      text: (named, reader) => siteOutcomeText(outcome, named, reader),
    }
  );
};

const slotMail = async (
  store: SiteDeps['store'],
  record: SiteUpgrade,
  events: readonly SiteEvent[],
): Promise<Mail | undefined> => {
  const event = events.findLast(
    ({ kind, data }) => kind === 'postponed' || (kind === 'retried' && data.restarts),
  );
  if (!event || record.wave === 0 || record.outcome !== undefined) return undefined;
  const { kind, data, at, seq } = event;
  const cause = kind === 'postponed' ? kind : 'retried';
  const slot = await nextSlot(store, record, at);
  if (typeof data.startsAt === 'number') slot.startsAt = data.startsAt;
  return {
    key: `${cause}-slot-${seq}`,
    text: (named, reader) => siteSlotText({ cause, ...slot }, named, reader),
  };
};

/** Only the `skip` command has a request ID. When the whole upgrade ends early, its notices are cancelled instead. */
const skipMail = async (
  store: SiteDeps['store'],
  { tenant, upgrade, site, outcome }: SiteUpgrade,
  events: readonly SiteEvent[],
): Promise<Mail | undefined> => {
  const event = events.findLast(({ kind, requestId }) => kind === 'skipped' && requestId !== undefined);
  if (!event || outcome !== 'skipped') return undefined;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const notices = await store.changeNotices.ofSubject(scope, { type: 'upgrade', id: upgrade });
  const isAnnounced = notices.some(({ sites, calledOff }) => sites.includes(site) && !calledOff);
  return isAnnounced ? { key: `skipped-${event.seq}`, text: siteSkippedText } : undefined;
};

/** Notifies the recipients of change notices of an outcome, a skip or a new start at their production site, and the owners of a loss. */
export const customerMail = async (
  store: SiteDeps['store'],
  record: SiteUpgrade,
  events: readonly SiteEvent[],
  now: number,
): Promise<Delivery[]> => {
  const mail =
    (await slotMail(store, record, events)) ??
    (await skipMail(store, record, events)) ??
    outcomeMail(record, events);
  if (!mail) return [];
  const { tenant, upgrade, workflow, seq } = record;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const [customer, site] = await Promise.all([
    store.registers.get(scope, 'customers', record.customer),
    store.registers.get(scope, 'sites', record.site),
  ]);
  if (!customer || !site || site.staging) return [];
  const recipients = [
    ...(await changeRecipients(store, scope, customer, [site])),
    ...(mail.toOwners ? await ownersOf(store, scope, customer.id) : []),
  ];
  return notify({
    id: `${workflow.id}/${mail.key}`,
    tenant,
    customer: customer.id,
    about: upgrade,
    seq,
    event: 'change-notice',
    needsAnswer: mail.toOwners === true,
    now,
    to: [...new Map(recipients.map((one) => [addressOf(one), one])).values()],
    text: ({ locale }) => mail.text({ ...record, site: site.name }, { locale, timeZone: site.timeZone }),
  });
};

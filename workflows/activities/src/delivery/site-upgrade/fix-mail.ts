/** Notifies the requesters of a release's `fixes` when their own site gets the fix, or loses it in a rollback. */
import type { Site } from '@perennial/domain/customers/register/schema';
import { type Release, releaseId } from '@perennial/domain/delivery/release/rules';
import { parseVersion } from '@perennial/domain/delivery/release/version-order';
import { compareVersions, isSameVersion } from '@perennial/domain/delivery/release/versions';
import {
  isBackOnOldVersion,
  type SiteEvent,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import { everyItem } from '@perennial/store/every-item';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { SiteDeps } from './deps.ts';

type Store = SiteDeps['store'];
type News = 'installed' | 'removed';

const newsOf = (record: SiteUpgrade, events: readonly SiteEvent[]): News | undefined => {
  const { wave, outcome } = record;
  if (wave === 0 || !events.some(({ kind }) => kind === outcome)) return undefined;
  if (outcome === 'done') return 'installed';
  return outcome === 'rolled-back' || (outcome === 'failed' && isBackOnOldVersion(record))
    ? 'removed'
    : undefined;
};

/** The target, and the releases that the site skips. A withdrawn one's fixes may not have been carried on. */
const brings = ({ from, to }: SiteUpgrade, { version, state }: Release, news: News): boolean =>
  isSameVersion(version, to) ||
  ((state === 'released' || news === 'removed') &&
    [from, to].every((one) => parseVersion(one)) &&
    compareVersions(from, version) < 0 &&
    compareVersions(version, to) < 0);

/** A ticket and those that were merged with it, the surviving one first. A refiled ticket stands for its replacement. */
const familyOf = async (store: Store, scope: Scope, no: string): Promise<TicketRecord[]> => {
  const numbers = new Set([no]);
  const family: TicketRecord[] = [];
  for (const next of numbers) {
    const ticket = (await store.tickets.get(scope, next))?.record;
    if (!ticket) continue;
    for (const other of [ticket.refiledAs, ticket.merged?.into, ...(ticket.mergedFrom ?? [])])
      if (other) numbers.add(other);
    if (!ticket.refiledAs) family.push(ticket);
  }
  return family.sort((a, b) => Number(Boolean(a.merged)) - Number(Boolean(b.merged)) || a.number - b.number);
};

/** A ticket of a staging, removed or unknown site is for whichever production site gets the fix first. */
const sitesFor = (ticket: TicketRecord, production: Site[]): string[] => {
  const ids = production.filter(({ customer }) => customer === ticket.customer).map(({ id }) => id);
  return ids.includes(ticket.site) && sourceOf(ticket, 'site') !== 'unknown' ? [ticket.site] : ids;
};

/**
 * The id of the notification that is due, if one is. Deliveries are keyed by site, and alternate between `installed` and
 * `removed`, so the earlier ones show what the requester was last told.
 */
const dueId = async (
  store: Store,
  prefix: string,
  news: News,
  site: string,
  sites: string[],
): Promise<string | undefined> => {
  const wasSent = async (round: number, kind: News, at: string[]): Promise<boolean> =>
    (
      await Promise.all(at.map((one) => store.deliveries.isQueued(`${prefix}/${kind}-${round}`, one)))
    ).includes(true);
  let round = 1;
  while (await wasSent(round, 'removed', sites)) round++;
  const isDue =
    news === 'removed'
      ? await wasSent(round, 'installed', [site])
      : !(await wasSent(round, 'installed', sites));
  return isDue ? `${prefix}/${news}-${round}` : undefined;
};

const requesterOf = ({ requester, replyTo, no }: TicketRecord): string =>
  requester.email?.toLowerCase() ?? replyTo?.address ?? no;

/** One ticket for each requester of each fix, with the newest release that names it. */
const fixedTickets = async (
  store: Store,
  scope: Scope,
  releases: Release[],
  isConcerned: (ticket: TicketRecord) => boolean,
): Promise<{ ticket: TicketRecord; release: Release }[]> => {
  const found = new Map<string, { ticket: TicketRecord; release: Release }>();
  for (const release of releases)
    for (const family of await Promise.all((release.fixes ?? []).map((no) => familyOf(store, scope, no))))
      for (const ticket of family.filter(isConcerned)) {
        const key = `${family[0]?.no}/${requesterOf(ticket)}`;
        if (!found.has(key)) found.set(key, { ticket, release });
      }
  return [...found.values()];
};

export const fixMail = async (
  store: Store,
  record: SiteUpgrade,
  events: readonly SiteEvent[],
  now: number,
): Promise<Delivery[]> => {
  const news = newsOf(record, events);
  if (!news) return [];
  const { tenant, customer, upgrade, from, to } = record;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const run = await store.upgrades.get(scope, upgrade);
  const all = run ? await store.releases.list(scope, { product: run.release.product }) : [];
  const releases = all.filter((one) => one.fixes?.length && brings(record, one, news));
  if (releases.length === 0) return [];
  const [sites, people, company] = await Promise.all([
    everyItem((page) => store.registers.list(scope, 'sites', page)),
    store.registers.people(scope, { of: [null, customer] }),
    store.registers.get(scope, 'customers', customer),
  ]);
  const production = sites.filter(({ staging }) => !staging);
  const site = production.find(({ id }) => id === record.site);
  if (!site || !company) return [];
  const isConcerned = (ticket: TicketRecord): boolean => sitesFor(ticket, production).includes(site.id);
  const deliveries: Delivery[] = [];
  for (const { ticket, release } of await fixedTickets(store, scope, releases, isConcerned)) {
    const { no, title, requester, replyTo } = ticket;
    const id = await dueId(
      store,
      `fix/${tenant}/${no}/${releaseId(release)}`,
      news,
      site.id,
      sitesFor(ticket, production),
    );
    if (!id) continue;
    const person = people.find(({ contacts }) => contacts.email?.toLowerCase() === requesterOf(ticket));
    const { locale } = person ?? company;
    const [t, facts] = [mailMessages(locale), { no, title, site: site.name, from, to }];
    deliveries.push(
      ...notify({
        id,
        tenant,
        customer,
        about: no,
        event: 'change-notice',
        audience: 'requester',
        now,
        to: [
          {
            id: 'requester',
            key: site.id,
            locale,
            contacts: { email: requester.email },
            replyTo,
            deactivatedAt: person?.deactivatedAt,
          },
        ],
        text: () => ({ subject: t(`fix.${news}Subject`, facts), text: `${t(`fix.${news}`, facts)}\n` }),
      }),
    );
  }
  return deliveries;
};

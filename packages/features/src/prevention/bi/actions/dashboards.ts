/** Who sees, changes and receives a dashboard. */

import type { RegisterRow } from '@perennial/domain/customers/register/schema';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { may } from '@perennial/domain/platform/access/policy';
import { mayCall } from '@perennial/domain/platform/access/rules';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Session } from '@perennial/store/core/transaction';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';
import type { DashboardChange, dashboardBody } from '../model.ts';
import { mappedMetrics, mappingAt } from '../rules/mapping.ts';
import { chartsOf } from '../rules/templates.ts';
import { nextDelivery } from '../rules/timetable.ts';
import { type Audience, type Dashboard, maySee, type Reader } from '../rules.ts';
import { findSite, mappingsOf, type QueryDeps } from './query.ts';
import { personAsReader, readerOf } from './readers.ts';

type Deps = Pick<QueryDeps, 'store' | 'now'>;
type Person = RegisterRow<'people'>;

/** Its owner, and for a shared one those who manage the dashboards of the owner's organisation. */
export const mayEdit = (of: Audience, scope: Scope, reader: Reader): boolean =>
  !reader.needsNaming &&
  maySee(of, reader) &&
  (scope.customer === undefined) === (of.side === 'vendor') &&
  (of.owner === scope.actor.id || may(scope, 'dashboard.manage'));

export const audienceOf = (scope: Scope, customer: string, sharing: Audience['sharing']): Audience => ({
  customer,
  sharing,
  owner: scope.actor.id,
  side: scope.customer === undefined ? 'vendor' : 'customer',
});

/** @throws DomainError `notFound`, also for one that is not shared with the caller. */
export const findDashboard = async (store: Store, scope: Scope, no: string): Promise<Dashboard> => {
  const found = await store.dashboards.get(scope, no);
  if (!found || !maySee(found, await readerOf(store, scope)))
    throw notFound(msg('record.notFound', { id: no }));
  return found;
};

export const requireEditor = async (store: Store, scope: Scope, dashboard: Dashboard): Promise<void> => {
  if (!mayEdit(dashboard, scope, await readerOf(store, scope)))
    throw new DomainError('auth.forbidden', msg('bi.notOwner', { no: dashboard.no }));
};

/** The active people who may open it. People who are not named must still hold their role when a report is sent. */
export const viewersOf = async (store: Store, scope: Scope, of: Audience): Promise<Person[]> => {
  const roles = mayCall['dashboard.read'].filter((role) => role !== 'customer');
  const people = await findRecipients(store, vendorOf(scope), { roles, named: of.readers });
  return people.filter((person) => maySee(of, personAsReader(person)));
};

/** The customer's active people who see a dashboard only if it names them. */
export const readerChoices = async (store: Store, scope: Scope, { customer }: Audience): Promise<Person[]> =>
  (await findRecipients(store, vendorOf(scope), { of: [customer] })).filter(
    (person) => personAsReader(person).needsNaming,
  );

/** A customer's user sends to colleagues only. */
export const recipientChoices = async (store: Store, scope: Scope, of: Audience): Promise<Person[]> =>
  (await viewersOf(store, scope, of)).filter(({ customer }) => (scope.customer ?? customer) === customer);

const isHandedOver = ({ side, sharing }: Audience): boolean => side === 'vendor' && sharing === 'everyone';

/** Handing a dashboard over to the customer draws one unit of the reports service, once. */
const drawing =
  (store: Store, scope: Scope) =>
  async (session: Session, { tenant, no, customer, site, publishedAt }: Dashboard): Promise<void> => {
    if (publishedAt === undefined) return;
    const draw = {
      tenant,
      no,
      customer,
      site,
      openedAt: publishedAt,
      metered: true,
      work: { service: 'reports', kind: 'report' },
    } as const;
    await store.draws.reserve(session, scope, draw);
    await store.draws.settle(session, draw, true);
  };

export const createDashboard = async (
  { store, now }: Deps,
  scope: Scope,
  { template, charts, sharing, ...given }: ReturnType<typeof dashboardBody.parse>,
  key: string,
): Promise<Dashboard> => {
  const site = await findSite(store, scope, given.site);
  const audience = audienceOf(scope, site.customer, sharing);
  const mapped = mappedMetrics(mappingAt(await mappingsOf(store, scope), site)?.file);
  if ((await readerOf(store, scope)).needsNaming) throw new DomainError('auth.forbidden', msg('bi.readOnly'));
  const draft = {
    ...given,
    ...audience,
    charts: charts ?? (template ? chartsOf(template, mapped) : []),
    key,
    openedAt: now(),
    ...(isHandedOver(audience) && { publishedAt: now() }),
  };
  return store.dashboards.create(scope, draft, 'created', drawing(store, scope));
};

export const changeDashboard = async (
  { store, now }: Deps,
  scope: Scope,
  found: Dashboard,
  change: DashboardChange,
): Promise<Dashboard> => {
  await requireEditor(store, scope, found);
  const { rev, archived, delivery: given, name, period, filters, charts, sharing = found.sharing } = change;
  const { no } = found;
  const readers = change.readers && [...new Set(change.readers)];
  const audience = { ...found, sharing, readers: readers ?? found.readers };
  if (readers) {
    const viewers = await viewersOf(store, scope, audience);
    const person = readers.find((id) => !viewers.some((one) => one.id === id && one.customer));
    if (person !== undefined) throw invalidField('/readers', 'notAllowed', msg('bi.reader', { person }));
  }
  if (given) {
    const allowed = await recipientChoices(store, scope, audience);
    const person = given.to.find((id) => !allowed.some((one) => one.id === id));
    if (person !== undefined)
      throw invalidField('/delivery/to', 'notAllowed', msg('bi.recipient', { person }));
    if ((charts ?? found.charts).length === 0) throw invalidField('/delivery', 'empty', msg('bi.noCharts'));
  }
  const delivery = given && {
    ...given,
    to: [...new Set(given.to)],
    nextAt: nextDelivery(given, (await findSite(store, scope, found.site)).timeZone, now()),
  };
  let isFirstHandOver = false;
  const edit = (old: Dashboard) => {
    if ((rev ?? old.rev) !== old.rev) throw new DomainError('revision.conflict', msg('bi.changed', { no }));
    const record: Dashboard = {
      ...old,
      name: name ?? old.name,
      period: period ?? old.period,
      filters: filters ?? old.filters,
      charts: charts ?? old.charts,
      sharing: change.sharing ?? old.sharing,
      readers: readers ?? old.readers,
      delivery: archived || delivery === null ? undefined : (delivery ?? old.delivery),
      archivedAt: archived === false ? undefined : (old.archivedAt ?? (archived ? now() : undefined)),
    };
    isFirstHandOver = isHandedOver(record) && old.publishedAt === undefined;
    if (isFirstHandOver) record.publishedAt = now();
    const changes = (
      ['name', 'period', 'filters', 'charts', 'sharing', 'readers', 'delivery', 'archivedAt'] as const
    )
      .map((field) => ({
        path: `/${field}`,
        old: canonicalText(old[field] ?? null),
        new: canonicalText(record[field] ?? null),
      }))
      .filter((one) => one.old !== one.new);
    return changes.length === 0 ? undefined : { record, action: 'changed', changes };
  };
  const changed = await store.dashboards.update(scope, no, edit, async (session, record) => {
    if (isFirstHandOver) await drawing(store, scope)(session, record);
  });
  return changed ?? found;
};

/** Who reads a site's ERP figures: the vendor's staff, the customer's owners, and the users whom a dashboard names. */

import type { Person } from '@perennial/domain/customers/register/schema';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import {
  type DashboardReport,
  type ErpMetricId,
  erpMetricIds,
  maySee,
  type Reader,
  readerByRole,
} from '../rules.ts';

export type ReaderStore = Pick<Store, 'dashboards' | 'registers'>;

export const personAsReader = ({ id, customer, roles }: Person): Reader => ({
  id,
  customer,
  needsNaming: customer !== undefined && !roles.includes('customer-owner'),
});

/** An owner without an account signs in with a mailed code, which gives only the role `customer`. */
export const readerOf = async (store: ReaderStore, scope: Scope): Promise<Reader> => {
  const [person] = scope.contacts
    ? await store.registers.people(vendorOf(scope), { ids: [scope.actor.id] })
    : [];
  return person ? personAsReader(person) : readerByRole(scope);
};

/** Undefined if the caller may read nothing at the site. A named user reads the metrics of the dashboards that name them. */
export const readableMetrics = async (
  store: ReaderStore,
  scope: Scope,
  site: string,
): Promise<ErpMetricId[] | undefined> => {
  const reader = await readerOf(store, scope);
  if (!reader.needsNaming) return [...erpMetricIds];
  const { items } = await store.dashboards.list(scope, { site });
  const named = items.filter((one) => one.archivedAt === undefined && maySee(one, reader));
  if (named.length === 0) return undefined;
  return [...new Set(named.flatMap(({ charts }) => charts.map(({ metric }) => metric)))];
};

type Charts = readonly { metric: ErpMetricId }[];

const mayRead = async (store: ReaderStore, scope: Scope, site: string, charts: Charts): Promise<boolean> => {
  const readable = await readableMetrics(store, scope, site);
  return readable !== undefined && charts.every(({ metric }) => readable.includes(metric));
};

export const requireReadable = async (
  store: ReaderStore,
  scope: Scope,
  site: string,
  charts: Charts,
): Promise<void> => {
  if (!(await mayRead(store, scope, site, charts)))
    throw new DomainError('auth.forbidden', msg('bi.notNamed'));
};

/** A report holds figures, so it is open only to those who could ask for them now. */
export const mayOpenReport = async (
  store: ReaderStore,
  scope: Scope,
  report: DashboardReport,
): Promise<boolean> =>
  maySee(report, { ...readerByRole(scope), needsNaming: false }) &&
  (await mayRead(store, scope, report.results.site, report.charts));

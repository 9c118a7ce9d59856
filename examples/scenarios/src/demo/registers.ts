/** What the vendor enters before anything can be upgraded: customers with their contracts, sites, the release. */
import type { Session } from '@perennial/legacy-erp/demo/http';
import { z } from 'zod';
import { type DemoPlace, settingOf, stagingId } from './sites.ts';

export const customers = ['demo-north', 'demo-south'] as const;
const days = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

const levels = (['P1', 'P2', 'P3'] as const).map((level, i) => [
  level,
  { clocks: [{ name: 'resolution', target: `${8 * (i + 1)}h`, hours: '24x7' }] },
]);
const urgencies = { critical: 'P1', high: 'P2', normal: 'P3', low: 'P3' };

/** A real one gives ten working days' notice of a feature, a day's of an emergency; the demo's customers have agreed to be surprised. */
export const contractOf = (customer: string, year: number) => ({
  id: `${customer}-service`,
  customer,
  from: `${year}-01-01`,
  to: `${year + 1}-12-31`,
  matrix: { site: urgencies, module: urgencies, department: urgencies, user: urgencies },
  levels: Object.fromEntries(levels),
  autoCloseAfter: '120h',
  reopenWithin: '336h',
  changeNotice: { feature: '1s', emergency: '1s' },
});

/** Where the worker finds a site's connection string. */
type Source = 'env' | 'secret';

const targetOf = ({ id, site, hasAgent }: DemoPlace, from: Source) =>
  hasAgent
    ? { kind: 'agent', id }
    : {
        kind: 'script',
        folder: site.place.at(),
        env: { ERP_DATABASE_URL: `${from}:${settingOf(id)}`, ERP_PORT: String(site.port) },
        facts: './erp facts',
      };

export const rowOf = (place: DemoPlace, i: number, from: Source) => ({
  id: place.id,
  name: place.id,
  customer: customers[i % customers.length],
  url: `http://127.0.0.1:${place.site.port}`,
  connection: `${from}:${settingOf(place.id)}`,
  ring: 'general',
  staging: place.id === stagingId,
  installed: [{ product: 'demo-erp', version: '1.0.0' }],
  maintenance: { weekly: [{ days, from: '00:00', to: '24:00' }] },
  target: targetOf(place, from),
});

export const release = {
  product: 'demo-erp',
  version: '1.3.0',
  kind: 'feature',
  state: 'released',
  title: { zh: '批次效期与货位', en: 'Lot expiry dates and shelf locations' },
  notes: {
    zh: '库存按批次效期与货位管理，合计由数据库维护。',
    en: 'Stock by lot and shelf; totals kept by the database.',
  },
  from: '>=1.0.0 <1.3.0',
};

const anything = z.unknown();

export const enterAll = async ({ call }: Session, places: readonly DemoPlace[]): Promise<void> => {
  const put = (name: string, rows: object[]) =>
    call('PUT', `/v1/registers/${name}`, anything, { rows, reason: 'sites of the demo ERP' });
  await put(
    'customers',
    customers.map((id) => ({ id, name: id })),
  );
  for (const id of customers)
    await call('POST', '/v1/contracts', anything, contractOf(id, new Date().getUTCFullYear()));
  await put(
    'sites',
    places.map((place, i) => rowOf(place, i, 'env')),
  );
  await call('POST', '/v1/releases', anything, release);
};

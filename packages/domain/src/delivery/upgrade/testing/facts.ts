import type { SiteSchedule } from '../../freeze/rules.ts';
import type { SiteInventory } from '../../release/rules.ts';
import { anInventory, aRelease } from '../../release/testing/a-release.ts';
import { type KnownSite, siteAddresses, type UpgradeFacts } from '../check/facts.ts';

const nightly: SiteSchedule = {
  windows: {
    timeZone: 'Asia/Shanghai',
    weekly: [{ days: ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'], from: '22:00', to: '02:00' }],
    extra: [],
  },
  freezes: [],
  calendars: [],
};

type SiteOver = Partial<Omit<KnownSite, 'inventory' | 'schedule'>> & {
  inventory?: Partial<SiteInventory>;
  schedule?: Partial<SiteSchedule>;
};

export const aSite = (id: string, { inventory, schedule, ...over }: SiteOver = {}): KnownSite => ({
  id,
  customer: id.split('-')[0] ?? id,
  staging: false,
  hasTarget: true,
  addresses: siteAddresses,
  inventory: anInventory({ site: id, installed: [{ product: 'erp', version: '1.0.0' }], ...inventory }),
  schedule: { ...nightly, ...schedule },
  ...over,
});

/** Monday, 5 January 2026, 09:00 in Shanghai. */
export const monday = Date.parse('2026-01-05T09:00:00+08:00');

/** Master data against which `aPlan()` is valid, with optional overrides. */
export const theFacts = (over: Partial<UpgradeFacts> = {}): UpgradeFacts => ({
  now: monday,
  sites: [aSite('acme-shanghai'), aSite('bohai-tianjin'), aSite('staging', { staging: true })],
  releases: [aRelease({ version: '1.1.0', from: '^1.0.0' })],
  holders: [
    { person: 'qian', role: 'qa' },
    { person: 'li', role: 'lead' },
    { person: 'sun', role: 'security-administrator' },
    { person: 'wang', role: 'customer-owner', customer: 'acme' },
  ],
  noticeUntil: { acme: monday, bohai: monday },
  calendars: [],
  ...over,
});

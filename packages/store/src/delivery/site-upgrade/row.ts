import {
  isSiteOver,
  type SiteEvidence,
  type SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { FlowRef } from '../../platform/flow/entries.ts';
import type { StoredEvents } from '../../platform/flow/port.ts';

export type SiteUpgradeRow = {
  /** `{tenant}/{upgrade}/{site}` */
  _id: string;
  tenant: string;
  customer: string;
  upgrade: string;
  site: string;
  wave: number;
  state: string;
  open: boolean;
  /** Sort key: wave, then site. */
  position: string;
  rev: number;
  seq: number;
  told?: StoredEvents;
  record: SiteUpgrade;
};

/** `_id` is `{tenant}/{upgrade}/{site}/{invariant}`. */
export type InvariantRowsRow = { _id: string; tenant: string; value: string; text: string; expiresAt: Date };

export type SiteEvidenceRow = {
  /** `{tenant}/{upgrade}/{site}/{attempt}/{what}` */
  _id: string;
  tenant: string;
  upgrade: string;
  site: string;
  evidence: SiteEvidence;
};

export const siteKey = (tenant: string, upgrade: string, site: string): string =>
  `${tenant}/${upgrade}/${site}`;

export const positionOf = (wave: number, site: string): string => `${String(wave).padStart(4, '0')}/${site}`;

export const rowOf = (record: SiteUpgrade): SiteUpgradeRow => {
  const { tenant, customer, upgrade, site, wave, state, rev, seq } = record;
  return {
    _id: siteKey(tenant, upgrade, site),
    tenant,
    customer,
    upgrade,
    site,
    wave,
    state,
    rev,
    seq,
    open: !isSiteOver(record),
    position: positionOf(wave, site),
    told: { seq, names: [] },
    record,
  };
};

export const refOf = ({ tenant, customer, upgrade, site, rev }: SiteUpgrade): FlowRef => ({
  type: 'site-upgrade',
  id: `${upgrade}/${site}`,
  tenant,
  customer,
  rev,
});

/** `{tenant}/{site}`: which upgrade was the last to begin there. */
export type SiteClaimRow = { _id: string; tenant: string; upgrade: string; at: number };

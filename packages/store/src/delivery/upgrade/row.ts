import type { PlanWarnings } from '@perennial/domain/delivery/upgrade/check/warnings';
import { isUpgradeOver, type UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { tenantKey } from '../../core/tenant-key.ts';
import type { FlowRef } from '../../platform/flow/entries.ts';
import type { RestoreHold } from '../../platform/flow/port.ts';

export type UpgradeRow = {
  /** `{tenant}/{no}` */
  _id: string;
  tenant: string;
  /** Absent for a multi-customer upgrade. */
  customer?: string;
  release: string;
  state: string;
  open: boolean;
  /** Sort key: opening time, then number. */
  position: string;
  rev: number;
  seq: number;
  restoreHold?: RestoreHold;
  record: UpgradeRecord;
};

export type UpgradeWarningsRow = {
  /** `{tenant}/{no}/{planHash}` */
  _id: string;
  tenant: string;
  no: string;
  warnings: PlanWarnings;
};

const customerOf = ({ customer }: UpgradeRecord) => (customer === undefined ? {} : { customer });

export const rowOf = (record: UpgradeRecord): UpgradeRow => {
  const { tenant, no, release, state, openedAt, rev, seq } = record;
  return {
    _id: tenantKey(tenant, no),
    tenant,
    ...customerOf(record),
    release: `${release.product}@${release.version}`,
    state,
    rev,
    seq,
    record,
    open: !isUpgradeOver(record),
    position: `${String(openedAt).padStart(15, '0')}/${no}`,
  };
};

export const refOf = (record: UpgradeRecord): FlowRef => ({
  type: 'upgrade',
  id: record.no,
  tenant: record.tenant,
  rev: record.rev,
  ...customerOf(record),
});

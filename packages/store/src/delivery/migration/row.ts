import { isOver, type MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { tenantKey } from '../../core/tenant-key.ts';
import type { FlowRef } from '../../platform/flow/entries.ts';
import type { RestoreHold } from '../../platform/flow/port.ts';

export type MigrationRow = {
  /** `{tenant}/{no}` */
  _id: string;
  tenant: string;
  customer: string;
  site: string;
  state: string;
  open: boolean;
  /** Sort key: opening time and run number. */
  position: string;
  rev: number;
  seq: number;
  restoreHold?: RestoreHold;
  record: MigrationRecord;
};

export const rowOf = (record: MigrationRecord): MigrationRow => ({
  _id: tenantKey(record.tenant, record.no),
  tenant: record.tenant,
  customer: record.customer,
  site: record.site,
  state: record.state,
  open: !isOver(record),
  position: `${String(record.openedAt).padStart(15, '0')}/${record.no}`,
  rev: record.rev,
  seq: record.seq,
  record,
});

export const refOf = ({ no, tenant, customer, rev }: MigrationRecord): FlowRef => ({
  type: 'migration',
  id: no,
  tenant,
  customer,
  rev,
});

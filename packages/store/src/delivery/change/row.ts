import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import { tenantKey } from '../../core/tenant-key.ts';

export type ChangeRow = {
  /** `{tenant}/{no}` */
  _id: string;
  tenant: string;
  customer?: string;
  kind: string;
  state: string;
  /** Opening instant and number as a text that sorts like them. */
  position: string;
  /** The site of an upgrade it follows: `{tenant}/{upgrade}/{site}`. */
  of?: string;
  /** When somebody is to be asked what came of it. */
  remindAt?: number;
  record: ChangeRecord;
  /** Ids of the steps taken last. */
  steps: string[];
};

/** Until somebody says what came of it, every week. */
const remindEveryMs = 7 * 86_400_000;

const remindAt = (
  { state, effectiveness }: ChangeRecord,
  { of }: Pick<ChangeRow, 'of'>,
): number | undefined => {
  // An upgrade is asked about as a whole: a letter for each site of a fleet would be read by nobody.
  if (of !== undefined || state !== 'closed' || !effectiveness || effectiveness.result) return undefined;
  const { dueAt, remindedAt } = effectiveness;
  return remindedAt === undefined ? dueAt : remindedAt + remindEveryMs;
};

/** `steps` and `of` are the row's own: the record says nothing of them. */
export const rowOf = (record: ChangeRecord, { steps, of }: Pick<ChangeRow, 'steps' | 'of'>): ChangeRow => ({
  ...(remindAt(record, { of }) === undefined ? {} : { remindAt: remindAt(record, { of }) }),
  _id: tenantKey(record.tenant, record.no),
  tenant: record.tenant,
  ...(record.customer === undefined ? {} : { customer: record.customer }),
  kind: record.kind,
  state: record.state,
  position: `${String(record.openedAt).padStart(15, '0')}/${record.no}`,
  ...(of === undefined ? {} : { of }),
  record,
  steps,
});

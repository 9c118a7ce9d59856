import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { hashOf } from '../../core/hash.ts';

/** Measurements in one row, with one audit event. `table` is a hash of their parts. */
export type MeasuredBatch = Omit<Measured, 'part'> & { part: 'batch'; batch: Measured[] };

export type StoredMeasured = Measured | MeasuredBatch;

export type MeasuredRow = {
  /** `{tenant}/{no}/{load}/{part}/{table}` */
  _id: string;
  tenant: string;
  no: string;
  measured: StoredMeasured;
};

export type ReportRow = {
  /** `{tenant}/{no}` */
  _id: string;
  tenant: string;
  customer: string;
  hash: string;
  text: string;
  sealedAt: number;
};

export const reportStream = (no: string): string => `migration-report/${no}`;

export const partOf = ({ load, part, table }: StoredMeasured): string =>
  [load, part, ...(table === '' ? [] : [table])].join('/');

export const measuredPrefix = (no: string): string => `migration-measured/${no}/`;

export const measuredStream = (no: string, measured: StoredMeasured): string =>
  `${measuredPrefix(no)}${partOf(measured)}`;

/** Excludes a waiver's reason and author, so that erasing them does not change the hash. */
const hashedOf = ({ held, ...measured }: StoredMeasured) => ({
  ...measured,
  held: held?.map(({ why: _why, by: _by, ...rest }) => rest) ?? null,
});

export const measuredHash = (measured: StoredMeasured): string =>
  hashOf({
    ...hashedOf(measured),
    ...(measured.part === 'batch' && { batch: measured.batch.map(hashedOf) }),
  });

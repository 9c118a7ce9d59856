import type { TextSample } from '@perennial/domain/delivery/migration/check/rules';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { chooseEncoding, familyOf } from './codec.ts';
import type { Detected } from './detect.ts';
import { type ColumnScan, encodingsNeeded } from './scan.ts';

/** Counts the values of a column that the `planned` encodings would misread. */
export const countMisread = (scan: ColumnScan, planned: readonly Encoding[]): TextSample => {
  const count = (test: (detected: Detected[]) => boolean): number =>
    scan.groups.reduce((sum, group) => sum + (test(group.detected) ? group.count : 0), 0);
  const damaged = count((detected) => detected.length === 0);
  const unread = count((detected) => chooseEncoding(planned, detected) === undefined);
  return {
    table: scan.table,
    column: scan.column,
    texts: count(() => true),
    unread,
    utf8: count((detected) => detected.includes('utf-8')),
    detection: { planned, needed: encodingsNeeded(scan, planned.map(familyOf)[0]), other: unread - damaged },
  };
};

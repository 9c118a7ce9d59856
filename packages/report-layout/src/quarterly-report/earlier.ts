import type { Measured } from '@perennial/domain/metrics/trend';
import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';

/** The figures that a report compares its own with. */
export type EarlierPeriod = {
  contract: string;
  period: string;
  figures: Measured[];
  attainment: QuarterlyReport['attainment'];
};

import type { Measured } from '@perennial/domain/contracts/metrics/trend';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';

/** The figures that a report compares its own with. */
export type EarlierPeriod = {
  contract: string;
  period: string;
  figures: Measured[];
  attainment: QuarterlyReport['attainment'];
};

// Generated from the features by `npm run generate`. Do not edit.
import { reports as annualReviewReports } from '../customers/annual-review/report.ts';
import { reports as assessmentReports } from '../prevention/assessment/report.ts';
import { reports as biReports } from '../prevention/bi/report.ts';
import { reports as drillReports } from '../prevention/drill/report.ts';
import { reports as healthCheckReports } from '../prevention/health-check/report.ts';
import { reports as revalidationReports } from '../quality/revalidation/report.ts';
import { reports as statementReports } from '../billing/statement/report.ts';
import { reports as trainingReports } from '../quality/training/report.ts';
import { reports as upgradeReports } from '../delivery/upgrade/report.ts';

export const reports = [
  annualReviewReports,
  assessmentReports,
  biReports,
  drillReports,
  healthCheckReports,
  revalidationReports,
  statementReports,
  trainingReports,
  upgradeReports,
].flat();

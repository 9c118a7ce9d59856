// Generated from the features by `npm run generate`. Do not edit.
import { jobs as advisoryJobs } from '../prevention/advisory/jobs.ts';
import { jobs as amendmentJobs } from '../contracts/amendment/jobs.ts';
import { jobs as annualReviewJobs } from '../customers/annual-review/jobs.ts';
import { jobs as assessmentJobs } from '../prevention/assessment/jobs.ts';
import { jobs as automationJobs } from '../desk/automation/jobs.ts';
import { jobs as backupPolicyJobs } from '../prevention/backup-policy/jobs.ts';
import { jobs as biJobs } from '../prevention/bi/jobs.ts';
import { jobs as capacityJobs } from '../prevention/capacity/jobs.ts';
import { jobs as collectorJobs } from '../prevention/collector/jobs.ts';
import { jobs as contractYearJobs } from '../customers/contract-year/jobs.ts';
import { jobs as customizationJobs } from '../delivery/customization/jobs.ts';
import { jobs as drillJobs } from '../prevention/drill/jobs.ts';
import { jobs as fieldWorkJobs } from '../billing/field-work/jobs.ts';
import { jobs as healthCheckJobs } from '../prevention/health-check/jobs.ts';
import { jobs as monitorJobs } from '../prevention/monitor/jobs.ts';
import { jobs as problemJobs } from '../prevention/problem/jobs.ts';
import { jobs as regulationJobs } from '../quality/regulation/jobs.ts';
import { jobs as renewalJobs } from '../customers/renewal/jobs.ts';
import { jobs as retentionJobs } from '../platform/retention/jobs.ts';
import { jobs as revalidationJobs } from '../quality/revalidation/jobs.ts';
import { jobs as securityReviewJobs } from '../prevention/security-review/jobs.ts';
import { jobs as siteRetentionJobs } from '../delivery/site-retention/jobs.ts';
import { jobs as siteTestJobs } from '../delivery/site-test/jobs.ts';
import { jobs as statementJobs } from '../billing/statement/jobs.ts';
import { jobs as surveyJobs } from '../quality/survey/jobs.ts';
import { jobs as trainingJobs } from '../quality/training/jobs.ts';

export const jobs = [
  advisoryJobs,
  amendmentJobs,
  annualReviewJobs,
  assessmentJobs,
  automationJobs,
  backupPolicyJobs,
  biJobs,
  capacityJobs,
  collectorJobs,
  contractYearJobs,
  customizationJobs,
  drillJobs,
  fieldWorkJobs,
  healthCheckJobs,
  monitorJobs,
  problemJobs,
  regulationJobs,
  renewalJobs,
  retentionJobs,
  revalidationJobs,
  securityReviewJobs,
  siteRetentionJobs,
  siteTestJobs,
  statementJobs,
  surveyJobs,
  trainingJobs,
];

// Generated from the features by `npm run generate`. Do not edit.
import { jobs as advisoryJobs } from '../advisory/jobs.ts';
import { jobs as amendmentJobs } from '../amendment/jobs.ts';
import { jobs as annualReviewJobs } from '../annual-review/jobs.ts';
import { jobs as assessmentJobs } from '../assessment/jobs.ts';
import { jobs as automationJobs } from '../automation/jobs.ts';
import { jobs as backupPolicyJobs } from '../backup-policy/jobs.ts';
import { jobs as biJobs } from '../bi/jobs.ts';
import { jobs as capacityJobs } from '../capacity/jobs.ts';
import { jobs as collectorJobs } from '../collector/jobs.ts';
import { jobs as contractYearJobs } from '../contract-year/jobs.ts';
import { jobs as customizationJobs } from '../customization/jobs.ts';
import { jobs as drillJobs } from '../drill/jobs.ts';
import { jobs as fieldWorkJobs } from '../field-work/jobs.ts';
import { jobs as healthCheckJobs } from '../health-check/jobs.ts';
import { jobs as monitorJobs } from '../monitor/jobs.ts';
import { jobs as problemJobs } from '../problem/jobs.ts';
import { jobs as regulationJobs } from '../regulation/jobs.ts';
import { jobs as renewalJobs } from '../renewal/jobs.ts';
import { jobs as retentionJobs } from '../retention/jobs.ts';
import { jobs as revalidationJobs } from '../revalidation/jobs.ts';
import { jobs as securityReviewJobs } from '../security-review/jobs.ts';
import { jobs as siteRetentionJobs } from '../site-retention/jobs.ts';
import { jobs as siteTestJobs } from '../site-test/jobs.ts';
import { jobs as statementJobs } from '../statement/jobs.ts';
import { jobs as surveyJobs } from '../survey/jobs.ts';
import { jobs as trainingJobs } from '../training/jobs.ts';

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

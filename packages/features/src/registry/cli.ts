// Generated from the features by `npm run generate`. Do not edit.
import { commands as advisoryCommands } from '../prevention/advisory/cli.ts';
import { commands as amendmentCommands } from '../contracts/amendment/cli.ts';
import { commands as annualReviewCommands } from '../customers/annual-review/cli.ts';
import { commands as assessmentCommands } from '../prevention/assessment/cli.ts';
import { commands as automationCommands } from '../desk/automation/cli.ts';
import { commands as backupPolicyCommands } from '../prevention/backup-policy/cli.ts';
import { commands as biCommands } from '../prevention/bi/cli.ts';
import { commands as capacityCommands } from '../prevention/capacity/cli.ts';
import { commands as collectorCommands } from '../prevention/collector/cli.ts';
import { commands as contractYearCommands } from '../customers/contract-year/cli.ts';
import { commands as customizationCommands } from '../delivery/customization/cli.ts';
import { commands as documentCommands } from '../quality/document/cli.ts';
import { commands as drillCommands } from '../prevention/drill/cli.ts';
import { commands as healthCheckCommands } from '../prevention/health-check/cli.ts';
import { commands as inboxCommands } from '../customers/inbox/cli.ts';
import { commands as monitorCommands } from '../prevention/monitor/cli.ts';
import { commands as outsideWorkCommands } from '../contracts/outside-work/cli.ts';
import { commands as problemCommands } from '../prevention/problem/cli.ts';
import { commands as productCommands } from '../prevention/product/cli.ts';
import { commands as regulationCommands } from '../quality/regulation/cli.ts';
import { commands as renewalCommands } from '../customers/renewal/cli.ts';
import { commands as requirementCommands } from '../quality/requirement/cli.ts';
import { commands as retentionCommands } from '../platform/retention/cli.ts';
import { commands as revalidationCommands } from '../quality/revalidation/cli.ts';
import { commands as securityReviewCommands } from '../prevention/security-review/cli.ts';
import { commands as siteTestCommands } from '../delivery/site-test/cli.ts';
import { commands as statementCommands } from '../billing/statement/cli.ts';
import { commands as surveyCommands } from '../quality/survey/cli.ts';
import { commands as trainingCommands } from '../quality/training/cli.ts';
import { commands as vendorCommands } from '../platform/vendor/cli.ts';

export const commands = [
  advisoryCommands,
  amendmentCommands,
  annualReviewCommands,
  assessmentCommands,
  automationCommands,
  backupPolicyCommands,
  biCommands,
  capacityCommands,
  collectorCommands,
  contractYearCommands,
  customizationCommands,
  documentCommands,
  drillCommands,
  healthCheckCommands,
  inboxCommands,
  monitorCommands,
  outsideWorkCommands,
  problemCommands,
  productCommands,
  regulationCommands,
  renewalCommands,
  requirementCommands,
  retentionCommands,
  revalidationCommands,
  securityReviewCommands,
  siteTestCommands,
  statementCommands,
  surveyCommands,
  trainingCommands,
  vendorCommands,
];

// Generated from the features by `npm run generate`. Do not edit.
import { commands as advisoryCommands } from '../advisory/cli.ts';
import { commands as amendmentCommands } from '../amendment/cli.ts';
import { commands as annualReviewCommands } from '../annual-review/cli.ts';
import { commands as assessmentCommands } from '../assessment/cli.ts';
import { commands as automationCommands } from '../automation/cli.ts';
import { commands as backupPolicyCommands } from '../backup-policy/cli.ts';
import { commands as biCommands } from '../bi/cli.ts';
import { commands as capacityCommands } from '../capacity/cli.ts';
import { commands as collectorCommands } from '../collector/cli.ts';
import { commands as contractYearCommands } from '../contract-year/cli.ts';
import { commands as customizationCommands } from '../customization/cli.ts';
import { commands as documentCommands } from '../document/cli.ts';
import { commands as drillCommands } from '../drill/cli.ts';
import { commands as healthCheckCommands } from '../health-check/cli.ts';
import { commands as inboxCommands } from '../inbox/cli.ts';
import { commands as monitorCommands } from '../monitor/cli.ts';
import { commands as outsideWorkCommands } from '../outside-work/cli.ts';
import { commands as problemCommands } from '../problem/cli.ts';
import { commands as productCommands } from '../product/cli.ts';
import { commands as regulationCommands } from '../regulation/cli.ts';
import { commands as renewalCommands } from '../renewal/cli.ts';
import { commands as requirementCommands } from '../requirement/cli.ts';
import { commands as retentionCommands } from '../retention/cli.ts';
import { commands as revalidationCommands } from '../revalidation/cli.ts';
import { commands as securityReviewCommands } from '../security-review/cli.ts';
import { commands as siteTestCommands } from '../site-test/cli.ts';
import { commands as statementCommands } from '../statement/cli.ts';
import { commands as surveyCommands } from '../survey/cli.ts';
import { commands as trainingCommands } from '../training/cli.ts';
import { commands as vendorCommands } from '../vendor/cli.ts';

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

// Generated from the features by `npm run generate`. Do not edit.
import { help as advisoryHelp } from '../advisory/messages/en.ts';
import { help as amendmentHelp } from '../amendment/messages/en.ts';
import { help as annualReviewHelp } from '../annual-review/messages/en.ts';
import { help as assessmentHelp } from '../assessment/messages/en.ts';
import { help as automationHelp } from '../automation/messages/en.ts';
import { help as backupPolicyHelp } from '../backup-policy/messages/en.ts';
import { help as biHelp } from '../bi/messages/en.ts';
import { help as capacityHelp } from '../capacity/messages/en.ts';
import { help as collectorHelp } from '../collector/messages/en.ts';
import { help as contractYearHelp } from '../contract-year/messages/en.ts';
import { help as customizationHelp } from '../customization/messages/en.ts';
import { help as documentHelp } from '../document/messages/en.ts';
import { help as drillHelp } from '../drill/messages/en.ts';
import { help as healthCheckHelp } from '../health-check/messages/en.ts';
import { help as inboxHelp } from '../inbox/messages/en.ts';
import { help as monitorHelp } from '../monitor/messages/en.ts';
import { help as outsideWorkHelp } from '../outside-work/messages/en.ts';
import { help as problemHelp } from '../problem/messages/en.ts';
import { help as productHelp } from '../product/messages/en.ts';
import { help as regulationHelp } from '../regulation/messages/en.ts';
import { help as renewalHelp } from '../renewal/messages/en.ts';
import { help as requirementHelp } from '../requirement/messages/en.ts';
import { help as retentionHelp } from '../retention/messages/en.ts';
import { help as revalidationHelp } from '../revalidation/messages/en.ts';
import { help as securityReviewHelp } from '../security-review/messages/en.ts';
import { help as siteTestHelp } from '../site-test/messages/en.ts';
import { help as statementHelp } from '../statement/messages/en.ts';
import { help as surveyHelp } from '../survey/messages/en.ts';
import { help as trainingHelp } from '../training/messages/en.ts';
import { help as vendorHelp } from '../vendor/messages/en.ts';

export const help = {
  ...advisoryHelp,
  ...amendmentHelp,
  ...annualReviewHelp,
  ...assessmentHelp,
  ...automationHelp,
  ...backupPolicyHelp,
  ...biHelp,
  ...capacityHelp,
  ...collectorHelp,
  ...contractYearHelp,
  ...customizationHelp,
  ...documentHelp,
  ...drillHelp,
  ...healthCheckHelp,
  ...inboxHelp,
  ...monitorHelp,
  ...outsideWorkHelp,
  ...problemHelp,
  ...productHelp,
  ...regulationHelp,
  ...renewalHelp,
  ...requirementHelp,
  ...retentionHelp,
  ...revalidationHelp,
  ...securityReviewHelp,
  ...siteTestHelp,
  ...statementHelp,
  ...surveyHelp,
  ...trainingHelp,
  ...vendorHelp,
};

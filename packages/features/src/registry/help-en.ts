// Generated from the features by `npm run generate`. Do not edit.
import { help as advisoryHelp } from '../prevention/advisory/messages/en.ts';
import { help as amendmentHelp } from '../contracts/amendment/messages/en.ts';
import { help as annualReviewHelp } from '../customers/annual-review/messages/en.ts';
import { help as assessmentHelp } from '../prevention/assessment/messages/en.ts';
import { help as automationHelp } from '../desk/automation/messages/en.ts';
import { help as backupPolicyHelp } from '../prevention/backup-policy/messages/en.ts';
import { help as biHelp } from '../prevention/bi/messages/en.ts';
import { help as capacityHelp } from '../prevention/capacity/messages/en.ts';
import { help as collectorHelp } from '../prevention/collector/messages/en.ts';
import { help as contractYearHelp } from '../customers/contract-year/messages/en.ts';
import { help as customizationHelp } from '../delivery/customization/messages/en.ts';
import { help as documentHelp } from '../quality/document/messages/en.ts';
import { help as drillHelp } from '../prevention/drill/messages/en.ts';
import { help as healthCheckHelp } from '../prevention/health-check/messages/en.ts';
import { help as inboxHelp } from '../customers/inbox/messages/en.ts';
import { help as monitorHelp } from '../prevention/monitor/messages/en.ts';
import { help as outsideWorkHelp } from '../contracts/outside-work/messages/en.ts';
import { help as problemHelp } from '../prevention/problem/messages/en.ts';
import { help as productHelp } from '../prevention/product/messages/en.ts';
import { help as regulationHelp } from '../quality/regulation/messages/en.ts';
import { help as renewalHelp } from '../customers/renewal/messages/en.ts';
import { help as requirementHelp } from '../quality/requirement/messages/en.ts';
import { help as retentionHelp } from '../platform/retention/messages/en.ts';
import { help as revalidationHelp } from '../quality/revalidation/messages/en.ts';
import { help as securityReviewHelp } from '../prevention/security-review/messages/en.ts';
import { help as siteTestHelp } from '../delivery/site-test/messages/en.ts';
import { help as statementHelp } from '../billing/statement/messages/en.ts';
import { help as surveyHelp } from '../quality/survey/messages/en.ts';
import { help as trainingHelp } from '../quality/training/messages/en.ts';
import { help as vendorHelp } from '../platform/vendor/messages/en.ts';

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

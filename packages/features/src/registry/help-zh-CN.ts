// Generated from the features by `npm run generate`. Do not edit.
import { help as advisoryHelp } from '../advisory/messages/zh-CN.ts';
import { help as amendmentHelp } from '../amendment/messages/zh-CN.ts';
import { help as annualReviewHelp } from '../annual-review/messages/zh-CN.ts';
import { help as assessmentHelp } from '../assessment/messages/zh-CN.ts';
import { help as automationHelp } from '../automation/messages/zh-CN.ts';
import { help as backupPolicyHelp } from '../backup-policy/messages/zh-CN.ts';
import { help as biHelp } from '../bi/messages/zh-CN.ts';
import { help as capacityHelp } from '../capacity/messages/zh-CN.ts';
import { help as collectorHelp } from '../collector/messages/zh-CN.ts';
import { help as contractYearHelp } from '../contract-year/messages/zh-CN.ts';
import { help as customizationHelp } from '../customization/messages/zh-CN.ts';
import { help as documentHelp } from '../document/messages/zh-CN.ts';
import { help as drillHelp } from '../drill/messages/zh-CN.ts';
import { help as healthCheckHelp } from '../health-check/messages/zh-CN.ts';
import { help as inboxHelp } from '../inbox/messages/zh-CN.ts';
import { help as monitorHelp } from '../monitor/messages/zh-CN.ts';
import { help as outsideWorkHelp } from '../outside-work/messages/zh-CN.ts';
import { help as problemHelp } from '../problem/messages/zh-CN.ts';
import { help as productHelp } from '../product/messages/zh-CN.ts';
import { help as regulationHelp } from '../regulation/messages/zh-CN.ts';
import { help as renewalHelp } from '../renewal/messages/zh-CN.ts';
import { help as requirementHelp } from '../requirement/messages/zh-CN.ts';
import { help as retentionHelp } from '../retention/messages/zh-CN.ts';
import { help as revalidationHelp } from '../revalidation/messages/zh-CN.ts';
import { help as securityReviewHelp } from '../security-review/messages/zh-CN.ts';
import { help as siteTestHelp } from '../site-test/messages/zh-CN.ts';
import { help as statementHelp } from '../statement/messages/zh-CN.ts';
import { help as surveyHelp } from '../survey/messages/zh-CN.ts';
import { help as trainingHelp } from '../training/messages/zh-CN.ts';
import { help as vendorHelp } from '../vendor/messages/zh-CN.ts';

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

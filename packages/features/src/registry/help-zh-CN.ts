// Generated from the features by `npm run generate`. Do not edit.
import { help as advisoryHelp } from '../prevention/advisory/messages/zh-CN.ts';
import { help as amendmentHelp } from '../contracts/amendment/messages/zh-CN.ts';
import { help as annualReviewHelp } from '../customers/annual-review/messages/zh-CN.ts';
import { help as assessmentHelp } from '../prevention/assessment/messages/zh-CN.ts';
import { help as automationHelp } from '../desk/automation/messages/zh-CN.ts';
import { help as backupPolicyHelp } from '../prevention/backup-policy/messages/zh-CN.ts';
import { help as biHelp } from '../prevention/bi/messages/zh-CN.ts';
import { help as capacityHelp } from '../prevention/capacity/messages/zh-CN.ts';
import { help as collectorHelp } from '../prevention/collector/messages/zh-CN.ts';
import { help as contractYearHelp } from '../customers/contract-year/messages/zh-CN.ts';
import { help as customizationHelp } from '../delivery/customization/messages/zh-CN.ts';
import { help as documentHelp } from '../quality/document/messages/zh-CN.ts';
import { help as drillHelp } from '../prevention/drill/messages/zh-CN.ts';
import { help as healthCheckHelp } from '../prevention/health-check/messages/zh-CN.ts';
import { help as inboxHelp } from '../customers/inbox/messages/zh-CN.ts';
import { help as monitorHelp } from '../prevention/monitor/messages/zh-CN.ts';
import { help as outsideWorkHelp } from '../contracts/outside-work/messages/zh-CN.ts';
import { help as problemHelp } from '../prevention/problem/messages/zh-CN.ts';
import { help as productHelp } from '../prevention/product/messages/zh-CN.ts';
import { help as regulationHelp } from '../quality/regulation/messages/zh-CN.ts';
import { help as renewalHelp } from '../customers/renewal/messages/zh-CN.ts';
import { help as requirementHelp } from '../quality/requirement/messages/zh-CN.ts';
import { help as retentionHelp } from '../platform/retention/messages/zh-CN.ts';
import { help as revalidationHelp } from '../quality/revalidation/messages/zh-CN.ts';
import { help as securityReviewHelp } from '../prevention/security-review/messages/zh-CN.ts';
import { help as siteTestHelp } from '../delivery/site-test/messages/zh-CN.ts';
import { help as statementHelp } from '../billing/statement/messages/zh-CN.ts';
import { help as surveyHelp } from '../quality/survey/messages/zh-CN.ts';
import { help as trainingHelp } from '../quality/training/messages/zh-CN.ts';
import { help as vendorHelp } from '../platform/vendor/messages/zh-CN.ts';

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

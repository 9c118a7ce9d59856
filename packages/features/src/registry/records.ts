// Generated from the features by `npm run generate`. Do not edit.
import { records as advisoryRecords } from '../prevention/advisory/records.ts';
import { records as amendmentRecords } from '../contracts/amendment/records.ts';
import { records as annualReviewRecords } from '../customers/annual-review/records.ts';
import { records as assessmentRecords } from '../prevention/assessment/records.ts';
import { records as automationRecords } from '../desk/automation/records.ts';
import { records as backupPolicyRecords } from '../prevention/backup-policy/records.ts';
import { records as biRecords } from '../prevention/bi/records.ts';
import { records as capacityRecords } from '../prevention/capacity/records.ts';
import { records as contractYearRecords } from '../customers/contract-year/records.ts';
import { records as customizationRecords } from '../delivery/customization/records.ts';
import { records as documentRecords } from '../quality/document/records.ts';
import { records as drillRecords } from '../prevention/drill/records.ts';
import { records as fieldWorkRecords } from '../billing/field-work/records.ts';
import { records as healthCheckRecords } from '../prevention/health-check/records.ts';
import { records as outsideWorkRecords } from '../contracts/outside-work/records.ts';
import { records as problemRecords } from '../prevention/problem/records.ts';
import { records as productRecords } from '../prevention/product/records.ts';
import { records as recordRecords } from '../platform/record/records.ts';
import { records as registerRecords } from '../customers/register/records.ts';
import { records as regulationRecords } from '../quality/regulation/records.ts';
import { records as renewalRecords } from '../customers/renewal/records.ts';
import { records as requirementRecords } from '../quality/requirement/records.ts';
import { records as revalidationRecords } from '../quality/revalidation/records.ts';
import { records as securityReviewRecords } from '../prevention/security-review/records.ts';
import { records as servicePlanRecords } from '../customers/service-plan/records.ts';
import { records as siteRetentionRecords } from '../delivery/site-retention/records.ts';
import { records as statementRecords } from '../billing/statement/records.ts';
import { records as surveyRecords } from '../quality/survey/records.ts';
import { records as trainingRecords } from '../quality/training/records.ts';

export const records = {
  ...advisoryRecords,
  ...amendmentRecords,
  ...annualReviewRecords,
  ...assessmentRecords,
  ...automationRecords,
  ...backupPolicyRecords,
  ...biRecords,
  ...capacityRecords,
  ...contractYearRecords,
  ...customizationRecords,
  ...documentRecords,
  ...drillRecords,
  ...fieldWorkRecords,
  ...healthCheckRecords,
  ...outsideWorkRecords,
  ...problemRecords,
  ...productRecords,
  ...recordRecords,
  ...registerRecords,
  ...regulationRecords,
  ...renewalRecords,
  ...requirementRecords,
  ...revalidationRecords,
  ...securityReviewRecords,
  ...servicePlanRecords,
  ...siteRetentionRecords,
  ...statementRecords,
  ...surveyRecords,
  ...trainingRecords,
};

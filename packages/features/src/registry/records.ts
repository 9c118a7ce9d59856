// Generated from the features by `npm run generate`. Do not edit.
import { records as advisoryRecords } from '../advisory/records.ts';
import { records as amendmentRecords } from '../amendment/records.ts';
import { records as annualReviewRecords } from '../annual-review/records.ts';
import { records as assessmentRecords } from '../assessment/records.ts';
import { records as automationRecords } from '../automation/records.ts';
import { records as backupPolicyRecords } from '../backup-policy/records.ts';
import { records as biRecords } from '../bi/records.ts';
import { records as capacityRecords } from '../capacity/records.ts';
import { records as contractYearRecords } from '../contract-year/records.ts';
import { records as customizationRecords } from '../customization/records.ts';
import { records as documentRecords } from '../document/records.ts';
import { records as drillRecords } from '../drill/records.ts';
import { records as fieldWorkRecords } from '../field-work/records.ts';
import { records as healthCheckRecords } from '../health-check/records.ts';
import { records as outsideWorkRecords } from '../outside-work/records.ts';
import { records as problemRecords } from '../problem/records.ts';
import { records as productRecords } from '../product/records.ts';
import { records as recordRecords } from '../record/records.ts';
import { records as registerRecords } from '../register/records.ts';
import { records as regulationRecords } from '../regulation/records.ts';
import { records as renewalRecords } from '../renewal/records.ts';
import { records as requirementRecords } from '../requirement/records.ts';
import { records as revalidationRecords } from '../revalidation/records.ts';
import { records as securityReviewRecords } from '../security-review/records.ts';
import { records as servicePlanRecords } from '../service-plan/records.ts';
import { records as siteRetentionRecords } from '../site-retention/records.ts';
import { records as statementRecords } from '../statement/records.ts';
import { records as surveyRecords } from '../survey/records.ts';
import { records as trainingRecords } from '../training/records.ts';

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

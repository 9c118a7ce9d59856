// Generated from the features by `npm run generate`. Do not edit.
import { routes as advisoryRoutes } from '../prevention/advisory/api.ts';
import { routes as agentRoutes } from '../delivery/agent/api.ts';
import { routes as alertRoutes } from '../desk/alert/api.ts';
import { routes as amendmentRoutes } from '../contracts/amendment/api.ts';
import { routes as annualReviewRoutes } from '../customers/annual-review/api.ts';
import { routes as approvalRoutes } from '../platform/approval/api.ts';
import { routes as articleRoutes } from '../desk/article/api.ts';
import { routes as assessmentRoutes } from '../prevention/assessment/api.ts';
import { routes as attachmentRoutes } from '../platform/attachment/api.ts';
import { routes as auditRoutes } from '../platform/audit/api.ts';
import { routes as auditGrantRoutes } from '../platform/audit-grant/api.ts';
import { routes as automationRoutes } from '../desk/automation/api.ts';
import { routes as backupPolicyRoutes } from '../prevention/backup-policy/api.ts';
import { routes as biRoutes } from '../prevention/bi/api.ts';
import { routes as calendarRoutes } from '../contracts/calendar/api.ts';
import { routes as callRoutes } from '../desk/call/api.ts';
import { routes as capacityRoutes } from '../prevention/capacity/api.ts';
import { routes as changeRoutes } from '../delivery/change/api.ts';
import { routes as changeNoticeRoutes } from '../contracts/change-notice/api.ts';
import { routes as channelRoutes } from '../desk/channel/api.ts';
import { routes as chatRoutes } from '../desk/chat/api.ts';
import { routes as checkSetRoutes } from '../prevention/check-set/api.ts';
import { routes as codecRoutes } from '../platform/codec/api.ts';
import { routes as collectorRoutes } from '../prevention/collector/api.ts';
import { routes as contractRoutes } from '../contracts/contract/api.ts';
import { routes as contractYearRoutes } from '../customers/contract-year/api.ts';
import { routes as correctionRoutes } from '../customers/correction/api.ts';
import { routes as creditRoutes } from '../contracts/credit/api.ts';
import { routes as customerRoutes } from '../customers/customer/api.ts';
import { routes as customizationRoutes } from '../delivery/customization/api.ts';
import { routes as diagnosisRoutes } from '../prevention/diagnosis/api.ts';
import { routes as docsRoutes } from '../platform/docs/api.ts';
import { routes as documentRoutes } from '../quality/document/api.ts';
import { routes as drillRoutes } from '../prevention/drill/api.ts';
import { routes as emailRoutes } from '../desk/email/api.ts';
import { routes as entitlementRoutes } from '../contracts/entitlement/api.ts';
import { routes as fieldWorkRoutes } from '../billing/field-work/api.ts';
import { routes as fleetRoutes } from '../delivery/fleet/api.ts';
import { routes as handoverRoutes } from '../desk/handover/api.ts';
import { routes as healthCheckRoutes } from '../prevention/health-check/api.ts';
import { routes as heldCustomerRoutes } from '../contracts/held-customer/api.ts';
import { routes as identityRoutes } from '../platform/identity/api.ts';
import { routes as inboundRoutes } from '../desk/inbound/api.ts';
import { routes as inboxRoutes } from '../customers/inbox/api.ts';
import { routes as keyRoutes } from '../platform/key/api.ts';
import { routes as lookupRoutes } from '../platform/lookup/api.ts';
import { routes as migrationRoutes } from '../delivery/migration/api.ts';
import { routes as monitorRoutes } from '../prevention/monitor/api.ts';
import { routes as openingRoutes } from '../contracts/opening/api.ts';
import { routes as outsideWorkRoutes } from '../contracts/outside-work/api.ts';
import { routes as oversightRoutes } from '../platform/oversight/api.ts';
import { routes as pagingRoutes } from '../desk/paging/api.ts';
import { routes as peopleRoutes } from '../platform/people/api.ts';
import { routes as problemRoutes } from '../prevention/problem/api.ts';
import { routes as productRoutes } from '../prevention/product/api.ts';
import { routes as readinessRoutes } from '../customers/readiness/api.ts';
import { routes as recordRoutes } from '../platform/record/api.ts';
import { routes as registerRoutes } from '../customers/register/api.ts';
import { routes as regulationRoutes } from '../quality/regulation/api.ts';
import { routes as releaseRoutes } from '../delivery/release/api.ts';
import { routes as renewalRoutes } from '../customers/renewal/api.ts';
import { routes as reportRoutes } from '../contracts/report/api.ts';
import { routes as requirementRoutes } from '../quality/requirement/api.ts';
import { routes as retentionRoutes } from '../platform/retention/api.ts';
import { routes as revalidationRoutes } from '../quality/revalidation/api.ts';
import { routes as rotaRoutes } from '../desk/rota/api.ts';
import { routes as runRoutes } from '../platform/run/api.ts';
import { routes as searchRoutes } from '../platform/search/api.ts';
import { routes as secretRoutes } from '../platform/secret/api.ts';
import { routes as securityEventRoutes } from '../platform/security-event/api.ts';
import { routes as securityReviewRoutes } from '../prevention/security-review/api.ts';
import { routes as servicePlanRoutes } from '../customers/service-plan/api.ts';
import { routes as siteRetentionRoutes } from '../delivery/site-retention/api.ts';
import { routes as siteTestRoutes } from '../delivery/site-test/api.ts';
import { routes as statementRoutes } from '../billing/statement/api.ts';
import { routes as surveyRoutes } from '../quality/survey/api.ts';
import { routes as systemRoutes } from '../platform/system/api.ts';
import { routes as ticketRoutes } from '../desk/ticket/api.ts';
import { routes as ticketImportRoutes } from '../desk/ticket-import/api.ts';
import { routes as trainingRoutes } from '../quality/training/api.ts';
import { routes as upgradeRoutes } from '../delivery/upgrade/api.ts';
import { routes as upgradeSetupRoutes } from '../customers/upgrade-setup/api.ts';
import { routes as vendorRoutes } from '../platform/vendor/api.ts';
import { routes as webhookRoutes } from '../platform/webhook/api.ts';
import { routes as wecomRoutes } from '../desk/wecom/api.ts';
import { routes as yearBundleRoutes } from '../customers/year-bundle/api.ts';

export const routes = [
  advisoryRoutes,
  agentRoutes,
  alertRoutes,
  amendmentRoutes,
  annualReviewRoutes,
  approvalRoutes,
  articleRoutes,
  assessmentRoutes,
  attachmentRoutes,
  auditRoutes,
  auditGrantRoutes,
  automationRoutes,
  backupPolicyRoutes,
  biRoutes,
  calendarRoutes,
  callRoutes,
  capacityRoutes,
  changeRoutes,
  changeNoticeRoutes,
  channelRoutes,
  chatRoutes,
  checkSetRoutes,
  codecRoutes,
  collectorRoutes,
  contractRoutes,
  contractYearRoutes,
  correctionRoutes,
  creditRoutes,
  customerRoutes,
  customizationRoutes,
  diagnosisRoutes,
  docsRoutes,
  documentRoutes,
  drillRoutes,
  emailRoutes,
  entitlementRoutes,
  fieldWorkRoutes,
  fleetRoutes,
  handoverRoutes,
  healthCheckRoutes,
  heldCustomerRoutes,
  identityRoutes,
  inboundRoutes,
  inboxRoutes,
  keyRoutes,
  lookupRoutes,
  migrationRoutes,
  monitorRoutes,
  openingRoutes,
  outsideWorkRoutes,
  oversightRoutes,
  pagingRoutes,
  peopleRoutes,
  problemRoutes,
  productRoutes,
  readinessRoutes,
  recordRoutes,
  registerRoutes,
  regulationRoutes,
  releaseRoutes,
  renewalRoutes,
  reportRoutes,
  requirementRoutes,
  retentionRoutes,
  revalidationRoutes,
  rotaRoutes,
  runRoutes,
  searchRoutes,
  secretRoutes,
  securityEventRoutes,
  securityReviewRoutes,
  servicePlanRoutes,
  siteRetentionRoutes,
  siteTestRoutes,
  statementRoutes,
  surveyRoutes,
  systemRoutes,
  ticketRoutes,
  ticketImportRoutes,
  trainingRoutes,
  upgradeRoutes,
  upgradeSetupRoutes,
  vendorRoutes,
  webhookRoutes,
  wecomRoutes,
  yearBundleRoutes,
].flat();

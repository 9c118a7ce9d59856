// Generated from the features by `npm run generate`. Do not edit.
import { routes as advisoryRoutes } from '../advisory/api.ts';
import { routes as agentRoutes } from '../agent/api.ts';
import { routes as alertRoutes } from '../alert/api.ts';
import { routes as amendmentRoutes } from '../amendment/api.ts';
import { routes as annualReviewRoutes } from '../annual-review/api.ts';
import { routes as approvalRoutes } from '../approval/api.ts';
import { routes as articleRoutes } from '../article/api.ts';
import { routes as assessmentRoutes } from '../assessment/api.ts';
import { routes as attachmentRoutes } from '../attachment/api.ts';
import { routes as auditRoutes } from '../audit/api.ts';
import { routes as auditGrantRoutes } from '../audit-grant/api.ts';
import { routes as automationRoutes } from '../automation/api.ts';
import { routes as backupPolicyRoutes } from '../backup-policy/api.ts';
import { routes as biRoutes } from '../bi/api.ts';
import { routes as calendarRoutes } from '../calendar/api.ts';
import { routes as callRoutes } from '../call/api.ts';
import { routes as capacityRoutes } from '../capacity/api.ts';
import { routes as changeRoutes } from '../change/api.ts';
import { routes as changeNoticeRoutes } from '../change-notice/api.ts';
import { routes as channelRoutes } from '../channel/api.ts';
import { routes as chatRoutes } from '../chat/api.ts';
import { routes as checkSetRoutes } from '../check-set/api.ts';
import { routes as codecRoutes } from '../codec/api.ts';
import { routes as collectorRoutes } from '../collector/api.ts';
import { routes as contractRoutes } from '../contract/api.ts';
import { routes as contractYearRoutes } from '../contract-year/api.ts';
import { routes as correctionRoutes } from '../correction/api.ts';
import { routes as creditRoutes } from '../credit/api.ts';
import { routes as customerRoutes } from '../customer/api.ts';
import { routes as customizationRoutes } from '../customization/api.ts';
import { routes as diagnosisRoutes } from '../diagnosis/api.ts';
import { routes as docsRoutes } from '../docs/api.ts';
import { routes as documentRoutes } from '../document/api.ts';
import { routes as drillRoutes } from '../drill/api.ts';
import { routes as emailRoutes } from '../email/api.ts';
import { routes as entitlementRoutes } from '../entitlement/api.ts';
import { routes as fieldWorkRoutes } from '../field-work/api.ts';
import { routes as fleetRoutes } from '../fleet/api.ts';
import { routes as handoverRoutes } from '../handover/api.ts';
import { routes as healthCheckRoutes } from '../health-check/api.ts';
import { routes as heldCustomerRoutes } from '../held-customer/api.ts';
import { routes as identityRoutes } from '../identity/api.ts';
import { routes as inboundRoutes } from '../inbound/api.ts';
import { routes as inboxRoutes } from '../inbox/api.ts';
import { routes as keyRoutes } from '../key/api.ts';
import { routes as lookupRoutes } from '../lookup/api.ts';
import { routes as migrationRoutes } from '../migration/api.ts';
import { routes as monitorRoutes } from '../monitor/api.ts';
import { routes as openingRoutes } from '../opening/api.ts';
import { routes as outsideWorkRoutes } from '../outside-work/api.ts';
import { routes as oversightRoutes } from '../oversight/api.ts';
import { routes as pagingRoutes } from '../paging/api.ts';
import { routes as peopleRoutes } from '../people/api.ts';
import { routes as problemRoutes } from '../problem/api.ts';
import { routes as productRoutes } from '../product/api.ts';
import { routes as readinessRoutes } from '../readiness/api.ts';
import { routes as recordRoutes } from '../record/api.ts';
import { routes as registerRoutes } from '../register/api.ts';
import { routes as regulationRoutes } from '../regulation/api.ts';
import { routes as releaseRoutes } from '../release/api.ts';
import { routes as renewalRoutes } from '../renewal/api.ts';
import { routes as reportRoutes } from '../report/api.ts';
import { routes as requirementRoutes } from '../requirement/api.ts';
import { routes as retentionRoutes } from '../retention/api.ts';
import { routes as revalidationRoutes } from '../revalidation/api.ts';
import { routes as rotaRoutes } from '../rota/api.ts';
import { routes as runRoutes } from '../run/api.ts';
import { routes as searchRoutes } from '../search/api.ts';
import { routes as secretRoutes } from '../secret/api.ts';
import { routes as securityEventRoutes } from '../security-event/api.ts';
import { routes as securityReviewRoutes } from '../security-review/api.ts';
import { routes as servicePlanRoutes } from '../service-plan/api.ts';
import { routes as siteRetentionRoutes } from '../site-retention/api.ts';
import { routes as siteTestRoutes } from '../site-test/api.ts';
import { routes as statementRoutes } from '../statement/api.ts';
import { routes as surveyRoutes } from '../survey/api.ts';
import { routes as systemRoutes } from '../system/api.ts';
import { routes as ticketRoutes } from '../ticket/api.ts';
import { routes as ticketImportRoutes } from '../ticket-import/api.ts';
import { routes as trainingRoutes } from '../training/api.ts';
import { routes as upgradeRoutes } from '../upgrade/api.ts';
import { routes as upgradeSetupRoutes } from '../upgrade-setup/api.ts';
import { routes as vendorRoutes } from '../vendor/api.ts';
import { routes as webhookRoutes } from '../webhook/api.ts';
import { routes as wecomRoutes } from '../wecom/api.ts';
import { routes as yearBundleRoutes } from '../year-bundle/api.ts';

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

export { dueQuarterlyReports as 'due-quarterly-reports' } from './contracts/quarterly-report/due.ts';
export { quarterlyReport as 'quarterly-report' } from './contracts/quarterly-report/workflow.ts';
export {
  contractYear as 'contract-year',
  contractYears as 'contract-years',
  problems,
} from './customers/contract-year/workflow.ts';
export { copyTable as 'copy-table' } from './delivery/copy-table/workflow.ts';
export { migration } from './delivery/migration/workflow.ts';
export { migrationJob as 'migration-job' } from './delivery/migration-job/workflow.ts';
export { siteTest as 'site-test' } from './delivery/site-test/workflow.ts';
export { siteUpgrade as 'site-upgrade' } from './delivery/site-upgrade/workflow.ts';
export { upgrade } from './delivery/upgrade/workflow.ts';
export { wave } from './delivery/wave/workflow.ts';
export { ticket } from './desk/ticket/workflow.ts';
export { approval } from './platform/approval/workflow.ts';
export {
  annualReview as 'annual-review',
  assessment,
  changeNotice as 'change-notice',
  customization,
  dashboardDelivery as 'dashboard-delivery',
  erasure,
  genericJob as job,
  healthCheck as 'health-check',
  migrationIssue as 'migration-issue',
  paging,
  slaRecalculation as 'sla-recalculation',
} from './platform/background/jobs.ts';
export {
  digests,
  driftCheck as 'drift-check',
  reminders,
  shippedHolidays as 'shipped-holidays',
} from './platform/background/scheduled.ts';
export { periodicWork as 'periodic-work' } from './platform/periodic/workflow.ts';
export { erpQuery as 'erp-query' } from './prevention/bi/workflow.ts';
export { diagnosis } from './prevention/diagnosis/workflow.ts';
export { drill } from './prevention/drill/workflow.ts';
export {
  capacity,
  dueHealthCheck as 'due-health-check',
  healthCheckPlans as 'health-check-plans',
} from './prevention/health-check/workflows.ts';
export { tryCheck as 'try-check' } from './prevention/probe/workflow.ts';
export { protection, securityReview as 'security-review' } from './prevention/protection/workflows.ts';

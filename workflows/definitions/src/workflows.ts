export { approval } from './approval/workflow.ts';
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
} from './background/jobs.ts';
export {
  digests,
  driftCheck as 'drift-check',
  reminders,
  shippedHolidays as 'shipped-holidays',
} from './background/scheduled.ts';
export { erpQuery as 'erp-query' } from './bi/workflow.ts';
export {
  contractYear as 'contract-year',
  contractYears as 'contract-years',
  problems,
} from './contract-year/workflow.ts';
export { copyTable as 'copy-table' } from './copy-table/workflow.ts';
export { diagnosis } from './diagnosis/workflow.ts';
export { drill } from './drill/workflow.ts';
export {
  capacity,
  dueHealthCheck as 'due-health-check',
  healthCheckPlans as 'health-check-plans',
} from './health-check/workflows.ts';
export { migration } from './migration/workflow.ts';
export { migrationJob as 'migration-job' } from './migration-job/workflow.ts';
export { periodicWork as 'periodic-work' } from './periodic/workflow.ts';
export { tryCheck as 'try-check' } from './probe/workflow.ts';
export { protection, securityReview as 'security-review' } from './protection/workflows.ts';
export { dueQuarterlyReports as 'due-quarterly-reports' } from './quarterly-report/due.ts';
export { quarterlyReport as 'quarterly-report' } from './quarterly-report/workflow.ts';
export { siteTest as 'site-test' } from './site-test/workflow.ts';
export { siteUpgrade as 'site-upgrade' } from './site-upgrade/workflow.ts';
export { ticket } from './ticket/workflow.ts';
export { upgrade } from './upgrade/workflow.ts';
export { wave } from './wave/workflow.ts';

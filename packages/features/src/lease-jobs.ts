import type { Job, JobKind } from '@perennial/domain/background/rules';
import type { Store } from './store.ts';

/** A job that is still unfinished after this time is due again, which restarts a workflow that was lost or never started. */
const leaseMs = 30_000;
const batch = 16;

/** Leases the due jobs of each kind. Their rows, written with the request, are the outbox of their workflows. */
export const leaseJobs: Record<JobKind, (store: Store, now: number) => Promise<Job[]>> = {
  'drill': ({ protection }, now) => protection.lease('drill', now, leaseMs, batch),
  'security-review': ({ protection }, now) => protection.lease('security-review', now, leaseMs, batch),
  'paging': ({ pagings }, now) => pagings.lease(now, leaseMs, batch),
  'health-check': ({ recordJobs }, now) => recordJobs.lease('healthChecks', now, leaseMs, batch),
  'contract-year': ({ recordJobs }, now) => recordJobs.lease('contractYears', now, leaseMs, batch),
  'customization': ({ recordJobs }, now) => recordJobs.lease('customizations', now, leaseMs, batch),
  'dashboard-delivery': ({ recordJobs }, now) => recordJobs.lease('dashboards', now, leaseMs, batch),
  'annual-review': ({ recordJobs }, now) => recordJobs.lease('annualReviews', now, leaseMs, batch),
  'assessment': ({ recordJobs }, now) => recordJobs.lease('assessments', now, leaseMs, batch),
  'erasure': async ({ erasures }, now) =>
    (await erasures.lease(now, leaseMs, batch)).map(({ tenant, person }) => ({ tenant, id: person })),
  'sla-recalculation': async ({ runs }, now) =>
    (await runs.leaseRuns(now, leaseMs, batch)).map(({ tenant, id }) => ({ tenant, id })),
  'migration-issue': async ({ migrationIssues }, now) =>
    (await migrationIssues.lease(now, leaseMs, batch)).map(({ tenant, id }) => ({
      tenant,
      id: id.slice(tenant.length + 1),
    })),
  'change-notice': async ({ changeNotices }, now) =>
    (await changeNotices.lease(now, leaseMs, batch)).map(({ tenant, no }) => ({ tenant, id: no })),
};

import type { JobDeclaration } from '@perennial/domain/platform/background/rules';
import type { Timing } from '@perennial/domain/platform/periodic/rules';
import type { Role } from '@perennial/domain/scope/rules';

/** Plain data. `npm run generate` copies it into the tables that the platform's packages read. */
export type FeatureMeta = {
  /** The other modules that this one may import. */
  uses?: readonly string[];
  /** The kinds of job that the module queues. `jobs.ts` handles them. */
  jobs?: Record<string, JobDeclaration>;
  /** When the tasks of each group are due. */
  periodicGroups?: Record<string, Timing>;
  /** The group of each task, which may be the platform's or another module's. `jobs.ts` handles them. */
  periodicTasks?: Record<string, string>;
  /** The roles that have each permission. */
  permissions?: Record<string, readonly Role[]>;
  /** The HTTP status of each error code. */
  errors?: Record<string, number>;
  /** For each type of subject that approvals are requested for, the console URL to which a subject's id is appended. */
  subjects?: Record<string, string>;
};

export const defineFeature = <const Meta extends FeatureMeta>(meta: Meta): Meta => meta;

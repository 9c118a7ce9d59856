import type { Role } from '@perennial/domain/scope/rules';

/** Plain data. `npm run generate` copies it into the tables that the platform's packages read. */
export type FeatureMeta = {
  /** The other modules that this one may import. */
  uses?: readonly string[];
  /** The roles that have each permission. */
  permissions?: Record<string, readonly Role[]>;
  /** The HTTP status of each error code. */
  errors?: Record<string, number>;
  /** For each type of subject that approvals are requested for, the console URL to which a subject's id is appended. */
  subjects?: Record<string, string>;
};

export const defineFeature = <const Meta extends FeatureMeta>(meta: Meta): Meta => meta;

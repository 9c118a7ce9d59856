import type { CollectorResult, CollectorRun } from '@perennial/domain/prevention/collector/rules';

/** `{tenant}/{id}` */
export type CollectorRunRow = CollectorRun & { _id: string };

/** `{tenant}/{run}/{collector}`: a result with its raw output. */
export type CollectorOutputRow = {
  _id: string;
  tenant: string;
  customer: string;
  run: string;
  expiresAt: Date;
  result: CollectorResult;
};

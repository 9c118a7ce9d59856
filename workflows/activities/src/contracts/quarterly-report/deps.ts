import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';

export type ReportDeps = Pick<Store, 'quarterlyReports' | 'approvals' | 'registers' | 'identity'> & {
  now: () => number;
  consoleUrl: string;
};

export const scopeOf = (tenant: string): Scope => ({
  tenant,
  actor: systemActor,
  requestId: 'quarterly-report',
});

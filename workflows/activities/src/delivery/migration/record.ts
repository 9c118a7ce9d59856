import type { MigrationRecordActivities } from '@perennial/definitions/delivery/migration/activities';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { checkRisk } from './check-risk.ts';
import { draftGateApproval } from './draft-gate-approval.ts';
import { projectMigration, type RecordDeps } from './project.ts';

export type { Delivery };

export const recordActivities = (deps: RecordDeps): MigrationRecordActivities => ({
  draftGateApproval: draftGateApproval(deps),
  checkRisk: checkRisk(deps),
  projectMigration: projectMigration(deps),
});

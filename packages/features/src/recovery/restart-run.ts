import type { MigrationRecord } from '@perennial/domain/migration/run/rules';
import type { UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { startMigration } from '@perennial/temporal/start-migration';
import { startUpgrade } from '@perennial/temporal/start-upgrade';
import type { Restart } from './restart.ts';

const underWay = ({ phase }: { phase: string }): string =>
  `it was in phase ${phase}, and only its workflow recorded the completed steps; check the site and open a new run`;

export const restartMigration: Restart<MigrationRecord> = async (
  { store, client, dryRun, intakeUrl, taskQueue },
  record,
) => {
  if (record.phases.length > 0) return underWay(record);
  const link = `${intakeUrl}/v1/migrations/${record.no}`;
  const display = await vendorDisplays(store)(record.tenant);
  if (!dryRun) await startMigration(client, { record, link, display, taskQueue, restart: true });
};

export const restartUpgrade: Restart<UpgradeRecord> = async (
  { store, client, dryRun, intakeUrl, taskQueue },
  record,
) => {
  if (record.phases.length > 0) return underWay(record);
  const link = `${intakeUrl}/v1/upgrades/${record.no}`;
  const display = await vendorDisplays(store)(record.tenant);
  if (!dryRun) await startUpgrade(client, { record, link, display, taskQueue, restart: true });
};

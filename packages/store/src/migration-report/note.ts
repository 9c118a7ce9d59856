import type { Measured } from '@perennial/domain/migration/report/rules';
import { appendAudit } from '../audit/append.ts';
import type { Entry } from '../audit/entry.ts';
import type { StoreContext } from '../core/context.ts';
import { migrationKey } from '../migration/row.ts';
import type { MigrationReportRepository } from './port.ts';
import { measuredHash, measuredStream, partOf } from './row.ts';

const entryOf = (tenant: string, no: string, measured: Measured, customer: string | undefined): Entry => ({
  tenant,
  ...(customer === undefined ? {} : { customer }),
  stream: measuredStream(no, measured),
  at: new Date(measured.at).toISOString(),
  actor: { id: 'system', kind: 'system' },
  action: 'migration.measured',
  record: { type: 'migration-measured', id: no, rev: 1, hash: measuredHash(measured) },
  changes: [],
  cause: {},
});

/** One transaction, however many tables: a cut-over waits for it. */
export const recordMeasured =
  ({ rows, transact }: StoreContext): MigrationReportRepository['note'] =>
  async (tenant, no, all) => {
    if (all.length === 0) return;
    await transact(async (session) => {
      const run = await rows.migrations.findOne(
        { _id: migrationKey(tenant, no) },
        { session, projection: { customer: 1 } },
      );
      await rows.migrationMeasured.bulkWrite(
        all.map((measured) => ({
          replaceOne: {
            filter: { _id: `${tenant}/${no}/${partOf(measured)}` },
            replacement: { tenant, no, measured },
            upsert: true,
          },
        })),
        { session },
      );
      await appendAudit(
        rows,
        session,
        all.map((measured) => entryOf(tenant, no, measured, run?.customer)),
      );
    });
  };

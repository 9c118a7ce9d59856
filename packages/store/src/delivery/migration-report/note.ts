import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { type MeasuredBatch, measuredHash, measuredStream, partOf, type StoredMeasured } from './row.ts';

const entryOf = (
  tenant: string,
  no: string,
  measured: StoredMeasured,
  customer: string | undefined,
): Entry => ({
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

/** Replaces an earlier batch of the same parts. Reading decides between it and other rows by their times. */
const batchOf = ({ load, at }: Measured, batch: readonly Measured[]): MeasuredBatch => ({
  load,
  part: 'batch',
  table: hashOf(batch.map(partOf)).slice(0, 16),
  at,
  checks: [],
  batch: [...batch],
});

/** One transaction, however many tables. */
export const recordMeasured =
  ({ rows, transact }: StoreContext) =>
  async (
    tenant: string,
    no: string,
    measured: readonly Measured[],
    { asBatch = false }: { asBatch?: boolean } = {},
  ): Promise<void> => {
    const [first] = measured;
    if (!first) return;
    const all: readonly StoredMeasured[] = asBatch ? [batchOf(first, measured)] : measured;
    await transact(async (session) => {
      const run = await rows.migrations.findOne(
        { _id: tenantKey(tenant, no) },
        { session, projection: { customer: 1 } },
      );
      await rows.migrationMeasured.bulkWrite(
        all.map((one) => ({
          replaceOne: {
            filter: { _id: `${tenant}/${no}/${partOf(one)}` },
            replacement: { tenant, no, measured: one },
            upsert: true,
          },
        })),
        { session },
      );
      await appendAudit(
        rows,
        session,
        all.map((one) => entryOf(tenant, no, one, run?.customer)),
      );
    });
  };

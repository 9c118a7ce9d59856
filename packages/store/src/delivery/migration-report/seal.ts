import { reportText } from '@perennial/domain/delivery/migration/report/hash';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { StoredReport } from './port.ts';
import { type ReportRow, reportStream } from './row.ts';

export const sealedOf = ({ hash, text, sealedAt }: ReportRow): StoredReport => ({
  hash,
  text,
  report: JSON.parse(text),
  sealedAt,
});

/** Stores the text and its audit event atomically. The next checkpoint adds the hash to the signed log. */
export const sealReport =
  ({ rows, transact, now }: StoreContext) =>
  (tenant: string, report: MigrationReport): Promise<StoredReport> =>
    transact(async (session) => {
      const { no, customer, state } = report;
      const _id = `${tenant}/${no}`;
      const first = await rows.migrationReports.findOne({ _id }, { session });
      if (first) return sealedOf(first);
      const text = reportText(report);
      const hash = textHash(text);
      const row: ReportRow = { _id, tenant, customer, hash, text, sealedAt: now() };
      await rows.migrationReports.insertOne(row, { session });
      await appendAudit(rows, session, [
        {
          tenant,
          customer,
          stream: reportStream(no),
          at: new Date(row.sealedAt).toISOString(),
          actor: { id: 'system', kind: 'system' },
          action: 'migration-report.sealed',
          record: { type: 'migration-report', id: no, rev: 1, hash },
          changes: [{ path: '/state', old: null, new: state }],
          cause: {},
        },
      ]);
      return sealedOf(row);
    });

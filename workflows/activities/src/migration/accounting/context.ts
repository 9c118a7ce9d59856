import type { SourceSql } from '@perennial/connectors/database/accounting/source';
import type { RowAccount } from '@perennial/domain/migration/reconciliation/rules';
import type { RowCounts } from '@perennial/domain/migration/run/rules';
import type { SchemaInfo } from '@perennial/domain/migration/schema-info/rules';
import type { OpenRun } from '../run-context.ts';

/** What one accounting of a load works with. */
export type AccountedRun = {
  run: OpenRun;
  plan: OpenRun['plan'];
  source: SchemaInfo;
  sql: SourceSql;
  /** By the entry's name. */
  ledger: (entry: string) => RowCounts;
};

/** `mayDrift`: users still write to the source, so the target is always a little behind. */
export type CountedRun = AccountedRun & { rows: readonly RowAccount[]; mayDrift: boolean };

import type { SourceSql } from '@perennial/connectors/database/accounting/source';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import type { TotalFacts } from '@perennial/domain/delivery/migration/reconciliation/explain';
import type { LookupExpression, Sources } from '@perennial/domain/delivery/migration/reconciliation/origins';
import type { RowAccount } from '@perennial/domain/delivery/migration/reconciliation/rules';
import type { RowCounts } from '@perennial/domain/delivery/migration/run/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { OpenRun } from '../run-context.ts';

/** What one accounting of a load works with. */
export type AccountedRun = {
  run: OpenRun;
  plan: OpenRun['plan'];
  source: SchemaInfo;
  sql: SourceSql;
  views: Sources['views'];
  /** By the entry's name. */
  ledger: (entry: string) => RowCounts;
};

export type LookupAccount = {
  counts: Partial<RowAccount> & { rows: number };
  causes: TotalFacts['measured'];
};

/** Undefined for a lookup that is not counted. */
export type LookupAccounts = (entry: TablePlan, lookup: LookupExpression) => LookupAccount | undefined;

/** `mayDrift`: users still write to the source, so the target is always a little behind. */
export type CountedRun = AccountedRun & {
  rows: readonly RowAccount[];
  lookups: LookupAccounts;
  mayDrift: boolean;
};

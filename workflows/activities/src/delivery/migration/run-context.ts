/** What an activity works with while a run's databases are open. */

import type { CatalogPart, SourcePort } from '@perennial/connectors/database/ports';
import type { openSession } from '@perennial/connectors/database/postgres/session';
import type { StagingArea } from '@perennial/connectors/database/staging/area';
import type { ConnectionName, Plan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';

export type Session = Awaited<ReturnType<typeof openSession>>;

export type OpenTarget = {
  plan: Plan;
  /** This load's ID in the ledger. */
  run: string;
  resolve: (name: ConnectionName) => Promise<string>;
  /** Set if the plan has `staging`. */
  staging?: StagingArea;
  /** A session of the target that writes the ledger and is shared within the activity. */
  target: Session;
  /** Where `target` is connected to: of a MySQL target, its mirror. */
  url: () => Promise<string>;
  /** Opens another target session. All are closed when the activity ends. */
  connect: () => Promise<Session>;
  /** Where this load writes: the plan's schema, or that of the rehearsal. */
  schema: string;
  /** The plan's real schema, also during a rehearsal. */
  liveSchema: string;
  targetInfo: () => Promise<SchemaInfo>;
  /** The tables that this activity is about; absent: all of the databases. */
  only?: TablePlan[];
  /** The columns that the plan pairs by name may be missing from `plan`. */
  namesOnly?: true | undefined;
  /** May be missing from `sourceInfo` and `targetInfo`. */
  skip?: readonly CatalogPart[] | undefined;
  /** See reads-as-before.ts. */
  readsAsBefore?: boolean;
  isEarlierRun: () => Promise<boolean>;
  /** Set by `migrate prove`, which allocates no ids and, once in service, looks values up as of the cutover. */
  proving?: { inService: boolean };
};

export type OpenRun = OpenTarget & { source: SourcePort; sourceInfo: () => Promise<SchemaInfo> };

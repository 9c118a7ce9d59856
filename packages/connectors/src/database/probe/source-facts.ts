import type { CaptureFacts, Right } from '@perennial/domain/delivery/migration/check/rules';

export type SourceFacts = {
  rights: Record<string, Right[]>;
  /** Tables restricted by row-level security. */
  policed?: string[];
  /** Columns of each index, by table. */
  indexes?: Record<string, string[][]>;
  /** Changes can be read from the server's log. */
  changeLog?: boolean;
  /** Replica identity columns, by table. */
  identities?: Record<string, string[]>;
  /** Whether capture triggers can be created on these tables. */
  changeTriggers?: boolean;
  /** Whether it is a replica whose triggers miss replicated changes. Null if the user cannot check. */
  blindTriggers?: boolean | null;
  capture?: CaptureFacts['source'];
  /** Whether its user may see other sessions' activity and the replication lag. */
  sees: { sessions: boolean; lag: boolean };
};

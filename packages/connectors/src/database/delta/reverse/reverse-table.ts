import type { ReverseMapper } from '@perennial/domain/delivery/migration/back/mapper';
import type { ReadSpec } from '../../ports.ts';
import type { Shape } from '../target-rows.ts';

/** A new-system table whose writes are captured, with its split tables. */
export type FollowedTable = {
  /** Its name in the plan. */
  name: string;
  /** `key`: the columns that identify a row. */
  main: { table: string; key: readonly string[] };
  /** `parent`: the columns that hold the key of `main`. */
  splits: readonly { table: string; parent: readonly string[] }[];
};

/** The columns the plan writes. */
type Written = { columns: readonly string[]; shape: Shape };

/** A plan table prepared for reverse replication. */
export type ReverseTable = Pick<FollowedTable, 'name'> & {
  main: FollowedTable['main'] & Written;
  splits: readonly (FollowedTable['splits'][number] & Written)[];
  /** How the old system's rows are read; the key is what `mapper` finds them by. */
  spec: ReadSpec;
  /** Whether that key is unique in the old system too. */
  unique: boolean;
  /** The old table's other unique keys. */
  uniques: readonly (readonly string[])[];
  mapper: ReverseMapper;
  /** JSON keys of the target's rows from before the run. The old system never had them, so they are not replicated. */
  existing?: ReadonlySet<string>;
  /** Reloads lookup tables, which may have changed. */
  refresh?: () => Promise<void>;
};

/** A changed row of the new system. */
export type Touched = {
  key: readonly string[];
  /** Past and current values of `mapper.key.noted`. Empty if only a split row changed. */
  noted: readonly (readonly string[])[];
};

export const json = (key: readonly string[]): string => JSON.stringify(key);

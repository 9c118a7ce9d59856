import type { Subject } from '@perennial/domain/platform/erasure/identity';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import type { Entry } from '../audit/entry.ts';
import type { PersonalValues } from '../audit/personal-values.ts';
import type { Ids } from './ids.ts';
import type { ErasureRow } from './row.ts';

/** What a page of an erasure works with, inside its transaction. */
export type Work = Subject & {
  rows: Collections;
  session: Session;
  values: PersonalValues;
  ids: Ids;
  row: ErasureRow;
  now: number;
};

/** What a page has done. */
export type Done = {
  /** Rows changed or removed, by collection. */
  counts?: { [collection: string]: number };
  /** Events of the records it has changed, beside its own. */
  entries?: Entry[];
  /** The last row looked at, where the step goes on behind it. */
  after?: string;
  /** Of the erasure itself. */
  set?: Partial<ErasureRow>;
};

export type Step = {
  name: string;
  page: (work: Work) => Promise<Done>;
  /** Whether the tenant has no row for this step, which then needs no transaction. */
  isEmpty?: (rows: Collections, tenant: string) => Promise<boolean>;
};

import type { ShiftChange } from '@perennial/domain/desk/rota/edit';
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import type { PeopleRows } from '@perennial/domain/platform/people/list';

/** What is over or was a mistake goes; the audit trail keeps it. */
export type RemovableRegister = 'freezes' | 'version-plans' | 'alert-severities' | 'synonyms' | 'rotas';

export type PutResult = {
  created: number;
  updated: number;
  unchanged: number;
  secrets?: Record<string, string>;
  older?: string[];
  /** Of edited rotas. */
  shifts?: ShiftChange[];
};

/** One field of an existing row. `field` is dotted (`contacts.phone`); null means that it has no value. */
export type FieldChange = { id: string; field: string; old: JsonValue; new: JsonValue };

export type ImportOptions = {
  reason: string | undefined;
  /** Returns the same result, but writes nothing and needs no reason. */
  dryRun?: boolean;
  /** The stored rows that the new ones were derived from, as `getMany` returned them. */
  basedOn?: ReadonlyMap<string, object>;
};

export type PeopleFilter = {
  ids?: readonly string[] | undefined;
  /** Customers, and null for the vendor's staff. Default: everybody. */
  of?: readonly (string | null)[] | undefined;
};

/** `users`: the ids of those who have been given an account, a role or an API key. */
export type CustomerPeople = PeopleRows & { users: ReadonlySet<string> };

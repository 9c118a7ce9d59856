import type { JsonValue } from '@perennial/domain/audit/rules';
import type { FieldFault } from '@perennial/domain/errors';
import type { CurrentPerson } from '@perennial/domain/people/current';
import type { PeopleChange } from '@perennial/domain/people/edit-list';
import type { PeopleRows } from '@perennial/domain/people/list';
import type { RegisterName, RegisterRow } from '@perennial/domain/register/schema';
import type { ShiftChange } from '@perennial/domain/rota/edit';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketStaff } from '@perennial/domain/ticket/staff';
import type { Page } from '../core/page.ts';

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

export interface RegisterRepository {
  /** @throws DomainError if there is no such customer, or the scope is a customer's. */
  customerPeople(scope: Scope, customer: string): Promise<CustomerPeople>;
  /** Stores the rows that `change` replaces or adds, in one transaction. */
  changeCustomerPeople(
    scope: Scope,
    customer: string,
    reason: string,
    change: (rows: CustomerPeople) => PeopleChange,
  ): Promise<void>;
  /** People with the roles that they hold now, so never store one. Empty for a customer's scope. */
  people(scope: Scope, filter: PeopleFilter): Promise<CurrentPerson[]>;
  /** The vendor's staff and the people of the scope's customer. This is all that a customer may read of them. */
  names(scope: Scope): Promise<{ id: string; name: string }[]>;
  /** Those of these people, or of all, who may be notified of tickets now, by id. Empty for a customer's scope. */
  ticketStaff(scope: Scope, ids?: readonly string[]): Promise<Map<string, TicketStaff>>;
  get<N extends RegisterName>(scope: Scope, register: N, id: string): Promise<RegisterRow<N> | undefined>;
  /** By id; ids without a row are absent. */
  getMany<N extends RegisterName>(
    scope: Scope,
    register: N,
    ids: readonly string[],
  ): Promise<Map<string, RegisterRow<N>>>;
  list<N extends RegisterName>(
    scope: Scope,
    register: N,
    page: {
      limit: number;
      cursor?: string;
      where?: { site?: string; customer?: string; notificationsHeld?: true; staging?: true };
    },
  ): Promise<Page<RegisterRow<N>>>;
  /** What `put` would refuse: rows that name others nobody has entered, `/rows/0/customer`. */
  faults(scope: Scope, register: RegisterName, rows: readonly unknown[]): Promise<FieldFault[]>;
  /**
   * Inserts or replaces rows and writes one audit event per changed row. All or nothing up to 5,000 rows;
   * more are checked first, then written 5,000 at a time. A webhook without a
   * secret keeps its own or gets one; `secrets` holds the new ones by id, to be shown this once. No read answers one. A site
   * whose row says nothing of what is `installed` keeps it; `older` says what is taken for older than it was known to be.
   * @throws DomainError `request.invalid` at `/reason` where a row that is there changes and no reason is given.
   */
  put<N extends RegisterName>(
    scope: Scope,
    register: N,
    rows: RegisterRow<N>[],
    reason: string | undefined,
  ): Promise<PutResult>;
  /**
   * As `put`, and also lists the changed fields.
   * @throws DomainError `register.conflict` if a stored row no longer equals `basedOn`.
   */
  import<N extends RegisterName>(
    scope: Scope,
    register: N,
    rows: RegisterRow<N>[],
    options: ImportOptions,
  ): Promise<PutResult & { changes?: FieldChange[] }>;
  /** Of a register whose rows nothing names. Undefined where there is no such row. */
  remove<N extends RemovableRegister>(
    scope: Scope,
    register: N,
    id: string,
    reason: string,
  ): Promise<RegisterRow<N> | undefined>;
}

import type { Period } from '@perennial/domain/attainment/in-period';
import type { Contract } from '@perennial/domain/contract/rules';
import type { Coverage } from '@perennial/domain/coverage/rules';
import type { Unmeasured } from '@perennial/domain/opening/rules';
import type { Opening, OpeningInput } from '@perennial/domain/opening/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { WorkTicket } from '@perennial/domain/work-done/rules';
import type { Session } from '../core/transaction.ts';

/** `_id` is `{tenant}/{contract}`. */
export type OpeningRow = { _id: string; tenant: string; customer: string; record: Opening };

/** With `needsReason`, a correction without a reason is refused. */
export type OpeningChange = OpeningInput & { needsReason?: boolean };

export interface OpeningRepository {
  /** What was entered, if anything. */
  get(scope: Scope, contract: string): Promise<Opening | undefined>;
  /**
   * Changes the given fields; a repeat writes nothing. With `session` it joins that transaction, which may have created
   * the contract.
   * @throws DomainError `notFound`, or `request.invalid` at the field that is refused
   */
  put(scope: Scope, contract: string, input: OpeningChange, session?: Session): Promise<Opening>;
  /** The effective day. It is after the term of a contract that had ended when it was entered. */
  recordsFrom(scope: Scope, contract: Contract): Promise<string>;
  /** The customers whose records do not cover the period. */
  gaps(scope: Scope, period: Period): Promise<Map<string, Coverage>>;
  /** The imported and uncovered tickets that were reported or resolved in the period. */
  unmeasuredTickets(scope: Scope, contract: Contract, period: Period): Promise<WorkTicket[]>;
  /** Undefined if everything in the period was measured. */
  unmeasured(scope: Scope, contract: Contract, period: Period): Promise<Unmeasured | undefined>;
}

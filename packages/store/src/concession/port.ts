import type { Concession, ConcessionState } from '@perennial/domain/concession/schema';
import type { Contract, ContractDraft } from '@perennial/domain/contract/rules';
import type { CreditCommand, CreditState } from '@perennial/domain/credit/rules';
import type { RecalculationLine } from '@perennial/domain/recalculation/schema';
import type { Actor, Scope } from '@perennial/domain/scope/rules';
import type { Summary } from '@perennial/domain/signature/rules';
import type { ApprovalDraft, RequestOptions } from '../approval/port.ts';
import type { Proposed } from '../contract/history.ts';

/** What each kind does, with enough of its subject's state to detect a later change. The signature covers its hash. */
export type ConcessionChanges = {
  /** Without `effectiveFrom` it takes effect when it is signed. */
  amendment: {
    contract: Contract;
    draft: ContractDraft;
    effectiveFrom?: number;
    later?: Proposed[];
    reason: string;
    /** The tickets whose breaches the statement lists as withdrawn. */
    withdraws: string[];
  };
  credit: { id: string; command: CreditCommand; state: CreditState; amount: number };
  recalculation: { id: string; lines: RecalculationLine[] };
};

export type ConcessionChange<K extends keyof ConcessionChanges = keyof ConcessionChanges> = {
  [Kind in K]: { kind: Kind; change: ConcessionChanges[Kind] };
}[K];

export type ConcessionDraft = ConcessionChange &
  Pick<Concession, 'customer' | 'contract' | 'about' | 'statement' | 'cost' | 'affects'> & {
    title: string;
    summary: Summary;
    reason?: string;
  };

export type ConcessionRow = {
  /** `{tenant}/{approval}` */
  _id: string;
  tenant: string;
  customer: string;
  /** The change is made in the name of its requester. */
  actor: Actor;
  what: ConcessionChange;
  record: Concession;
};

export interface ConcessionRepository {
  /** Returns the approval to request, and the write that stores the concession in that request's transaction. */
  draftRequest(
    scope: Scope,
    draft: ConcessionDraft,
    author: Concession['requestedBy'],
  ): Promise<{ approval: ApprovalDraft; onCreated: RequestOptions['onCreated'] }>;
  /** Whether the approval belongs to a concession whose subject has changed since the request. */
  isStale(scope: Scope, approval: string): Promise<boolean>;
  /** Whether anything has been reported, delivered, measured or submitted for signature under the contract. */
  hasPast(scope: Scope, contract: Contract): Promise<boolean>;
  /** Oldest first. */
  list(scope: Scope, filter: { contract: string; state?: ConcessionState }): Promise<Concession[]>;
}

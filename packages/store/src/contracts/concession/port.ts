import type { Concession } from '@perennial/domain/contracts/concession/schema';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { CreditCommand, CreditState } from '@perennial/domain/contracts/credit/rules';
import type { RecalculationLine } from '@perennial/domain/contracts/recalculation/schema';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import type { Proposed } from '../contract/port.ts';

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

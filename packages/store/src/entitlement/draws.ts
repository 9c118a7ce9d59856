/** Draws on a contract for one record, in the transaction that stores the record. */
import type { Metering } from '@perennial/domain/entitlement/rules';
import type { Work } from '@perennial/domain/entitlement/service-of';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Session } from '../core/transaction.ts';

export type Draw = Metering & {
  tenant: string;
  no: string;
  openedAt: number;
  hours?: number | undefined;
  days?: number | undefined;
  customer: string;
  work: Work;
};

export type Draws = {
  /** @throws EntitlementsRefused if the contract has too little left. */
  reserve(session: Session, scope: Scope, draw: Draw): Promise<void>;
  /** Draws, or releases what is held. Never refused, and a repeat changes nothing. */
  settle(session: Session, draw: Draw, isServed: boolean): Promise<void>;
};

/** Draws on a contract for one record, in the transaction that stores the record. */
import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Work } from '@perennial/domain/contracts/entitlement/service-of';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Session } from '../../core/transaction.ts';

export type MeteredRun = Metering & {
  tenant: string;
  no: string;
  openedAt: number;
  /** Of scheduled work: when it is, or was, delivered. It counts on that day instead of the day it was opened. */
  deliveredAt?: number | undefined;
  /** Chooses among overlapping contracts. */
  underContract?: string | undefined;
  /** Where the work is done: only a contract that covers the site, or one of the sites, is drawn on. */
  site?: string | undefined;
  atSites?: readonly string[] | undefined;
  hours?: number | undefined;
  days?: number | undefined;
};

export type Draw = MeteredRun & { customer: string; work: Work };

export type Draws = {
  /** @throws EntitlementsRefused if the contract has too little left. */
  reserve(session: Session, scope: Scope, draw: Draw): Promise<void>;
  /** Draws, or releases what is held. Never refused, and a repeat changes nothing. */
  settle(session: Session, draw: Draw, isServed: boolean): Promise<void>;
  /** Stops counting a ticket, or one visit of it, because the vendor charges a price instead. */
  excludePriced(session: Session, scope: Scope, ticket: string, visit?: string): Promise<void>;
  /** Counts a whole ticket again, after its price was reversed. */
  includeAgain(session: Session, scope: Scope, ticket: string): Promise<void>;
};

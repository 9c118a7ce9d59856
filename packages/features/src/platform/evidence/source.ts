import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import type { Prevention } from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';

export type EvidenceQuery = {
  store: Store;
  /** A system scope that is limited to the contract's customer. */
  scope: Scope;
  contract: Contract;
  /** Epoch ms, half-open. */
  from: number;
  to: number;
  asOf: number;
  /** Only pieces that have a `kind` are needed. */
  kindsOnly?: boolean | undefined;
  /** Tickets and monthly availability are not needed. */
  deliveriesOnly?: boolean | undefined;
};

/**
 * Returns at least the pieces whose `about`, or else `at`, lies in the period. The caller drops the others, and those
 * from after `asOf`.
 */
export type EvidenceSource = (query: EvidenceQuery) => Promise<Evidence[]>;

export const untranslated = (no: string, text: string): Evidence['title'] => ({
  zh: `${no} ${text}`,
  en: `${no} ${text}`,
});

/** For work that completes no obligation, and so need not be read when only obligations are checked. */
export const withoutObligation =
  (source: EvidenceSource): EvidenceSource =>
  async (query) =>
    query.kindsOnly ? [] : source(query);

export type FiguresQuery = Pick<EvidenceQuery, 'store' | 'scope' | 'contract' | 'from' | 'to'>;

/** What a module contributes to the contract year and to the reports. */
export type ServiceEvidence = {
  /** Read often, so it should need only a few indexed queries. */
  pieces?: EvidenceSource;
  /** Its part of the quarterly report's prevention section. */
  figures?: (query: FiguresQuery) => Promise<Prevention>;
};

import type {
  ChangeContent,
  ChangeKind,
  ChangeRecord,
  ChangeState,
  ChangeStep,
} from '@perennial/domain/change/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';

export type ChangeOpening = {
  content: ChangeContent;
  author: ChangeRecord['author'];
  /** Epoch ms. */
  openedAt: number;
  request?: { key: string; bodyHash: string };
};

export type ChangeOpened =
  | { kind: 'created' | 'repeated'; record: ChangeRecord }
  /** The Idempotency-Key stands for another body. */
  | { kind: 'conflict' };

export type ChangeFilter = {
  state?: ChangeState;
  kind?: ChangeKind;
  customer?: string;
  /** Only those that repeat this one. */
  model?: string;
  limit: number;
  cursor?: string;
};

export interface ChangeRepository {
  /** For an entry that is written with something else, as an upgrade; gaps are allowed. */
  nextNumber(tenant: string): Promise<string>;
  /** Record, event and request key in one transaction; its number is `C-1001` and up. */
  open(scope: Scope, opening: ChangeOpening): Promise<ChangeOpened>;
  /**
   * Takes a step under an id of the caller's; the same id again changes nothing. A change that ends after it was carried out
   * is what tickets of its sites show as their last change. Undefined when absent or outside the scope.
   * @throws DomainError `change.refused` with the rule and the steps that are possible
   */
  step(
    scope: Scope,
    no: string,
    step: ChangeStep,
    how: { id: string; at: number; reason?: string | undefined },
  ): Promise<ChangeRecord | undefined>;
  /** Undefined when absent or outside the scope. */
  get(scope: Scope, no: string): Promise<ChangeRecord | undefined>;
  /** Of every vendor: ended some time ago, and nobody has said yet what came of it. */
  toAssess(now: number, limit: number): Promise<ChangeRecord[]>;
  /** The letters that ask, and that they do, in one transaction; nothing where the record has changed since. */
  reminded(record: ChangeRecord, letters: Delivery[]): Promise<void>;
  /** Newest first. */
  list(scope: Scope, filter: ChangeFilter): Promise<Page<ChangeRecord>>;
}

import type { Improvement, ImprovementState } from '@perennial/domain/improvement/rules';
import type { ImprovementBody, ImprovementChange } from '@perennial/domain/improvement/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Delivery } from '../delivery/port.ts';

export type ImprovementFilter = {
  contract?: string | undefined;
  customer?: string | undefined;
  state?: ImprovementState | undefined;
};

export interface ImprovementRepository {
  /** An open one of the same contract and words is answered as it is. Its number is `A-1001` and up. */
  open(scope: Scope, customer: string, body: ImprovementBody): Promise<Improvement>;
  /** Undefined when absent or outside the scope. */
  change(scope: Scope, no: string, change: ImprovementChange): Promise<Improvement | undefined>;
  /** Undefined when absent or outside the scope. */
  get(scope: Scope, no: string): Promise<Improvement | undefined>;
  /** Of every vendor: those that are overdue, and whose owners were not asked after them for a week. */
  toRemind(): Promise<Improvement[]>;
  /** The letters that ask, and that they do, in one transaction; nothing where the action has changed since. */
  reminded(improvement: Improvement, letters: readonly Delivery[]): Promise<void>;
  /** By due day. */
  list(scope: Scope, filter: ImprovementFilter): Promise<Improvement[]>;
}

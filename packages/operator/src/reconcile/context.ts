import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import type { Client } from '@temporalio/client';

export type Reconciling = {
  store: Store;
  client: Client;
  /** Report what would be done, and change nothing. */
  dryRun: boolean;
  /** Base of the links shown in Temporal UI. */
  intakeUrl: string;
  /** Default: that of the workers. */
  taskQueue?: string | undefined;
};

/** `recovered`: written to the store from a workflow. `restarted`: a workflow started from the store. `unresolved`: needs a person. */
export type Outcome = 'recovered' | 'restarted' | 'unresolved';
export type Note = (outcome: Outcome, detail: string) => void;

export const scopeOf = (tenant: string): Scope => ({ tenant, actor: systemActor, requestId: 'reconcile' });

import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Temporal } from '@perennial/temporal/connect';
import type { Store } from '../../store.ts';

export type Reconciling = {
  store: Store;
  client: Temporal['client'];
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

/** A workflow id with its parts. */
export type Workflow = Record<'workflowId' | 'kind' | 'tenant' | 'no', string>;

export const siteOf = (siteWorkflowId: string): string =>
  siteWorkflowId.slice(siteWorkflowId.lastIndexOf('/') + 1);

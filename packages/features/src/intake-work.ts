import type { IntakeDeps } from './api-deps.ts';
import type { Store } from './store.ts';

/** A module's `intake.ts`: what it does in the intake process, apart from its routes. */
export type IntakeWork = {
  /** Receives the results of the checks that a site's agent runs on its own schedule. */
  onCheckResults?: (
    store: Store,
    ...received: Parameters<NonNullable<IntakeDeps['onCheckResults']>>
  ) => Promise<void>;
};

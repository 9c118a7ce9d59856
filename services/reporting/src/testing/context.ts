import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import type { ReportingContext } from '../router/trpc.ts';
import { noon } from './tickets.ts';

/** What a procedure is called with, half an hour after noon. */
export const contextOf = (scope: Scope, store: Store): ReportingContext => ({
  locale: 'en',
  scope,
  store,
  now: () => noon + 1_800_000,
  stopping: new AbortController().signal,
  onOutage: () => {},
  admit: async (admitted) => admitted,
});

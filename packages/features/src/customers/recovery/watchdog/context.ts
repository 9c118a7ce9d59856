import { DomainError } from '@perennial/domain/errors';
import { isTransient } from '@perennial/temporal/failures';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Reconciling } from '../context.ts';

export type Watching = Reconciling & Pick<UseCaseDeps, 'now' | 'logger'> & { consoleUrl: string };

/** Whether the error says nothing about one workflow, because Temporal or the store is unavailable or slow. */
export const isOutage = (e: unknown): boolean =>
  isTransient(e) || (e instanceof DomainError && e.code === 'store.unavailable');

export const withinMs = <T>({ client }: Reconciling, ms: number, work: () => Promise<T>): Promise<T> =>
  client.withDeadline(Date.now() + ms, work);

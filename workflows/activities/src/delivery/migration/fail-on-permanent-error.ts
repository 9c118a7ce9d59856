import { isPermanentError } from '@perennial/connectors/database/is-permanent-error';
import { errorText } from '@perennial/messages/coded-error';
import { permanentFailure } from '../../platform/flow/failure.ts';

/**
 * Copies are retried indefinitely, so permanent database errors must be non-retryable. The table is then
 * stopped, and the run shows the server's message.
 */
export const failOnPermanentError = async <T>(work: Promise<T>): Promise<T> => {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof Error) || !isPermanentError(error)) throw error;
    throw permanentFailure(errorText(error), 'migration.refused');
  }
};

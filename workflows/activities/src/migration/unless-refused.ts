import { isRefused } from '@perennial/connectors/database/is-refused';
import { ApplicationFailure } from '@temporalio/activity';

/**
 * Copies are tried again for as long as it takes. What a server refuses for good ends that: the table is parked, and
 * whoever looks at the run reads the server's reason.
 */
export const unlessRefused = async <T>(work: Promise<T>): Promise<T> => {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof Error) || !isRefused(error)) throw error;
    throw ApplicationFailure.nonRetryable(error.message, 'migration.refused');
  }
};

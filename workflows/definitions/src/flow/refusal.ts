import type { ErrorCode, ErrorDetails } from '@perennial/domain/errors';
import type { Text } from '@perennial/messages/plain';
import { ApplicationFailure } from '@temporalio/workflow';

/** Rejects an update. The client's `asDomainError` rebuilds the error from the failure's type and details. */
export const refusalFailure = (code: ErrorCode, text: Text, details: ErrorDetails): ApplicationFailure =>
  ApplicationFailure.nonRetryable(text.message, code, details, text);

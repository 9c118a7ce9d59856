import type { ErrorCode, ErrorDetails } from '@perennial/domain/errors';
import type { Message } from '@perennial/messages/plain';
import { ApplicationFailure } from '@temporalio/workflow';

/** Rejects an update. The client's `asDomainError` rebuilds the error from the failure's type and details. */
export const refusalFailure = (code: ErrorCode, text: Message, details: ErrorDetails): ApplicationFailure =>
  ApplicationFailure.nonRetryable(text.message, code, details, text);

/** Rejects an update because of a rule, which `errors[0].code` names. */
export const ruleFailure = (code: ErrorCode, rule: string, text: Message): ApplicationFailure =>
  refusalFailure(code, text, { errors: [{ path: '', code: rule, ...text }] });

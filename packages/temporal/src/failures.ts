/** Which failures of the Temporal client mean what. */

import { DomainError, type ErrorDetails, isErrorCode } from '@perennial/domain/errors';
import { coded, msg, type Text } from '@perennial/messages/message';
import {
  isGrpcServiceError,
  WorkflowNotFoundError,
  WorkflowUpdateFailedError,
  WorkflowUpdateRPCTimeoutOrCancelledError,
} from '@temporalio/client';
import { ApplicationFailure, NamespaceNotFoundError } from '@temporalio/common';

/**
 * gRPC status codes that judge the request itself: invalid argument, not found, already exists, out of range, unimplemented.
 * Any other code says that the server could not be reached, is too busy or refuses us; a failed precondition, that the
 * workflow is not ready: its last tasks have failed or run out of time, as they do while workers die.
 */
const verdicts = new Set([3, 5, 6, 11, 12]);

/** The failure would befall any request now; the same request may well succeed later. */
export const isTransient = (e: unknown): boolean => {
  if (e instanceof WorkflowUpdateRPCTimeoutOrCancelledError) return true;
  if (e instanceof NamespaceNotFoundError) return true;
  if (isGrpcServiceError(e)) return !verdicts.has(e.code);
  const cause = e instanceof Error ? e.cause : undefined;
  return cause !== undefined && cause !== e && isTransient(cause);
};

const notFound = 5;

/** There is no such workflow, or it has ended. `fetchHistory` throws the gRPC error itself. */
export const isGone = (e: unknown): boolean =>
  e instanceof WorkflowNotFoundError ||
  (isGrpcServiceError(e) && e.code === notFound && !/^namespace/i.test(e.details));

const isDetails = (value: unknown): value is ErrorDetails => typeof value === 'object' && value !== null;

const isText = (value: unknown): value is Text =>
  typeof value === 'object' && value !== null && 'message' in value;

/** Converts a workflow's refusal, or an outage, to a `DomainError`. Other errors are returned unchanged. */
export const asDomainError = (e: unknown): unknown => {
  if (e instanceof WorkflowUpdateFailedError && e.cause instanceof ApplicationFailure) {
    const { type, details } = e.cause;
    const [given, text] = details ?? [];
    if (type && isErrorCode(type) && isText(text))
      return new DomainError(type, coded(text), isDetails(given) ? given : {});
  }
  if (e instanceof WorkflowNotFoundError)
    return new DomainError('ticket.archived', msg('ticket.archived'), {
      allowed: [],
    });
  if (isTransient(e))
    return new DomainError('flow.unavailable', msg('service.workflowTimeout'), {
      retryAfterS: 5,
    });
  return e;
};

/** Undefined if Temporal does not have the workflow or its history. */
export const unlessGone = <T>(reading: Promise<T>): Promise<T | undefined> =>
  reading.catch((e: unknown) => (isGone(e) ? undefined : Promise.reject(e)));

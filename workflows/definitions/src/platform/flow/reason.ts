import { type Coded, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import { ApplicationFailure, TimeoutFailure } from '@temporalio/workflow';
import { maxReasonLength } from './draft.ts';

/** Temporal's own text is about its retries. Its cause, if any, is why the last attempt failed. */
const timeoutText = (timeout: TimeoutFailure): Text =>
  timeout.cause instanceof ApplicationFailure
    ? msg('run.timedOutAfter', { failure: fromField('reason', failureOf(timeout)) })
    : msg('run.timedOut');

/** A failure's message in one line, with the code that its activity sent. The log has the full text. */
export const failureOf = (e: unknown): Coded<'reason'> => {
  const cause = e instanceof Error && e.cause instanceof Error ? e.cause : e;
  if (cause instanceof TimeoutFailure) return toField('reason', timeoutText(cause));
  const reason = (cause instanceof Error ? cause.message : String(cause))
    .replace(/\s+/g, ' ')
    .slice(0, maxReasonLength);
  const sent = cause instanceof ApplicationFailure ? (cause.details?.[0] as Text | undefined) : undefined;
  return sent?.message === reason ? toField('reason', sent) : { reason };
};

/** A failure's message in English, without its code. */
export const reasonOf = (e: unknown): string => failureOf(e).reason;

/** Temporal keeps only an error's message, so its code travels to the workflow in the failure's details. */
import { errorText } from '@perennial/messages/coded-error';
import { messageOf, type Text } from '@perennial/messages/message';
import { ApplicationFailure } from '@temporalio/activity';
import { clipText } from './capped.ts';

const detailsOf = (text: Text): Text[] => {
  const short = clipText(messageOf(text));
  return short.messageCode === undefined ? [] : [short];
};

export const permanentFailure = (text: Text, type: string): ApplicationFailure =>
  ApplicationFailure.nonRetryable(text.message, type, ...detailsOf(text));

/** The failure that Temporal would make of the error, plus its code. An error without one is returned as it is. */
export const withCode = (error: unknown): unknown => {
  const details = detailsOf(errorText(error));
  return details.length === 0 ? error : ApplicationFailure.fromError(error, { details });
};

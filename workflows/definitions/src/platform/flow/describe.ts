/** The current workflow's language and time zone, and the summaries of the children that it starts. */
import {
  type Description,
  type Display,
  defaultDisplay,
  describedAs,
} from '@perennial/domain/platform/flow/display/rules';
import { workflowInfo } from '@temporalio/workflow';

export const workflowDisplay = (): Display => {
  const memo: { display?: Display } = workflowInfo().memo ?? {};
  return memo.display ?? defaultDisplay;
};

/** Start options of a child, which inherits the language and time zone. */
export const describedChild = (description: Description) => describedAs(description, workflowDisplay());

/** Temporal drops the static details and their links at continue-as-new, so the current details then end with them. */
export const withStaticDetails = (current: string): string => {
  const { memo, continuedFromExecutionRunId } = workflowInfo();
  return continuedFromExecutionRunId && typeof memo?.details === 'string'
    ? `${current}\n\n${memo.details}`
    : current;
};

/** A link to a workflow has no run id, because continue-as-new changes it. Temporal UI would open such a link on the timeline. */
import type { IncomingMessage } from 'node:http';

const workflowPage = /^\/namespaces\/[\w.-]+\/workflows\/[\w.-]+%2F[\w.%-]+$/;

type Described = { workflowExecutionInfo: { execution: { runId: string } } };

/** The address of the latest run's summary. Undefined for any other page, and for an unknown workflow. */
export const summaryTab = async (
  { method, url = '' }: IncomingMessage,
  behind: number,
): Promise<string | undefined> => {
  if (method !== 'GET' || !workflowPage.test(url)) return undefined;
  const response = await fetch(`http://127.0.0.1:${behind}/api/v1${url}`);
  if (!response.ok) return undefined;
  const { workflowExecutionInfo }: Described = JSON.parse(await response.text());
  return `${url}/${workflowExecutionInfo.execution.runId}/user-metadata`;
};

import { executeChild, makeContinueAsNewFunc, proxyActivities, sleep } from '@temporalio/workflow';

const { note } = proxyActivities<{ note: (step: string) => Promise<void> }>({ startToCloseTimeout: '1m' });

export const child = (step: string): Promise<void> => note(step);

export async function withTimer(): Promise<void> {
  await note('first');
  await executeChild(child, { args: ['child'] });
  await sleep(1);
  await note('after the timer');
}

export async function continued(): Promise<void> {
  await note('first');
  await makeContinueAsNewFunc<typeof child>({ workflowType: 'child' })('next run');
}

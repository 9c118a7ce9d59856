/** How long a dialog waits for its plan: a whole fix, on a ticket with a conversation. */
import { percentile, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { post, reply } from './tickets.ts';
import type { World } from './world.ts';

const previews = 100;
const replies = 20;
const steps = [{ command: 'fix', body: { class: 'data', summary: 'Restored the label template' } }];

const previewMs = async ({ intake, key }: World, workflowId: string): Promise<number> => {
  const began = performance.now();
  const response = await fetch(`${intake}/v1/tickets/${workflowId.split('/').at(-1)}/actions/preview`, {
    method: 'POST',
    headers: { 'Authorization': `Bearer ${key}`, 'Content-Type': 'application/json' },
    body: JSON.stringify({ steps }),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`A preview returned ${response.status}: ${text}`);
  return performance.now() - began;
};

export const previewLatency: Part<World> = async (world, reps) => {
  const workflowId = await post(world, 'previews');
  for (let i = 0; i < replies; i += 1) await reply(world, workflowId, `Reply ${i}`);
  const rounds: number[] = [];
  for (let rep = 0; rep < reps; rep += 1) {
    const took: number[] = [];
    for (let i = 0; i < previews; i += 1) took.push(await previewMs(world, workflowId));
    rounds.push(percentile(took, 95));
  }
  return [resultOf('preview_p95_ms', rounds, 'ms', { op: '<=', target: 100 })];
};

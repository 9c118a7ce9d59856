/** The latency of a reply over HTTP, against another release that runs beside this one. */
import { randomUUID } from 'node:crypto';
import { resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { percentile, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { inTurns } from './load.ts';
import { post } from './tickets.ts';
import type { World } from './world.ts';

const replies = 40;
const warmUps = 3;

const medianReplyMs = async (world: World): Promise<number> => {
  const no = (await post(world, 'replies')).split('/').at(-1);
  const took: number[] = [];
  for (let i = 0; i < replies; i += 1) {
    await wait(50);
    const began = performance.now();
    const response = await fetch(`${world.intake}/v1/tickets/${no}/updates`, {
      method: 'POST',
      headers: {
        'Authorization': `Bearer ${world.key}`,
        'Content-Type': 'application/json',
        'Idempotency-Key': randomUUID(),
      },
      body: JSON.stringify({ text: `Reply ${i}` }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`A reply returned ${response.status}: ${text}`);
    took.push(performance.now() - began);
  }
  return percentile(took, 50);
};

/** `checkout`: a folder with the other release, after its `npm ci` and set-up. Without it, there is no ratio. */
export const replyLatency =
  (checkout: string | undefined): Part<World> =>
  async (world, reps) => {
    const other: World | undefined =
      checkout && (await (await import(resolve(checkout, 'test/bench/ticket/world.ts'))).startWorld());
    try {
      const rounds: { ours: number; bare: number }[] = [];
      for (let rep = 0; rep < warmUps + reps; rep += 1)
        rounds.push(
          await inTurns(
            rep,
            () => medianReplyMs(world),
            async () => (other ? medianReplyMs(other) : Number.NaN),
          ),
        );
      const measured = rounds.slice(warmUps);
      const latency = resultOf(
        'reply_median_ms',
        measured.map(({ ours }) => ours),
        'ms',
      );
      if (!other) return [latency];
      return [
        latency,
        resultOf(
          'reply_ratio',
          measured.map(({ ours, bare }) => ours / bare),
          'x',
          { op: '<=', target: 0.5 },
        ),
      ];
    } finally {
      await other?.stop();
    }
  };

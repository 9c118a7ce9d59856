/** The latency of a reply over HTTP, against another release that runs beside this one. */
import { setTimeout as wait } from 'node:timers/promises';
import { percentile, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import { inTurns } from './load.ts';
import { post, reply } from './tickets.ts';
import { startRelease, type World } from './world.ts';

const replies = 40;
const warmUps = 3;

const medianReplyMs = async (world: World): Promise<number> => {
  const workflowId = await post(world, 'replies');
  const took: number[] = [];
  for (let i = 0; i < replies; i += 1) {
    await wait(50);
    const began = performance.now();
    await reply(world, workflowId, `Reply ${i}`);
    took.push(performance.now() - began);
  }
  return percentile(took, 50);
};

/** Without `checkout`, there is no ratio. */
export const replyLatency =
  (checkout: string | undefined): Part<World> =>
  async (world, reps) => {
    const other = await startRelease(checkout);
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

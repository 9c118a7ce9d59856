import { metricMeter, type WorkflowInterceptors, workflowInfo } from '@temporalio/workflow';

/** Measures the time from a timer's due instant until the workflow runs. The SDK records nothing during a replay. */
export const timerInterceptors = (): WorkflowInterceptors => {
  // Cancelled timers stay in the map until the run ends or continues as new.
  const dueAt = new Map<number, number>();
  const fired = (seq: number): void => {
    const due = dueAt.get(seq);
    dueAt.delete(seq);
    const { unsafe } = workflowInfo();
    if (due === undefined || unsafe.isReplaying) return;
    metricMeter
      .createHistogram(
        'timer_lateness_seconds',
        'float',
        undefined,
        'Time from the due instant of a timer until its workflow runs',
      )
      .record(Math.max(0, unsafe.now() - due) / 1_000);
  };
  return {
    outbound: [
      {
        startTimer(input, next) {
          dueAt.set(input.seq, Date.now() + input.durationMs);
          return next(input);
        },
      },
    ],
    internals: [
      {
        activate(input, next) {
          for (const { fireTimer } of input.activation.jobs ?? []) if (fireTimer) fired(fireTimer.seq ?? 0);
          next(input);
        },
      },
    ],
  };
};

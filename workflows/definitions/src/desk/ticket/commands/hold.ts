import { causeOf, syncClocks } from '../clocks.ts';
import type { Handler } from './handler.ts';

export const hold: Handler<'hold'> = (draft, { on, reason, unagreed, until }, at) => {
  const { record, pauses } = draft.state;
  record.hold = {
    on,
    reason,
    since: at,
    from: record.state,
    ...(unagreed && { unagreed }),
    ...(until && { until: Math.max(until, at) }),
  };
  record.state = 'waiting';
  if (!unagreed) pauses.push({ from: at, on, reason, by: draft.actor.id });
  draft.emit({ kind: 'held', at, data: { on, ...(unagreed && { unagreed }) }, reason });
  syncClocks(draft.state, causeOf(draft, 'paused', at));
};

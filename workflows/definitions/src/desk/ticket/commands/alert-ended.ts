import type { Handler } from './handler.ts';

/** The alert has ended. A person decides whether its cause is fixed. */
export const alertEnded: Handler<'alert-ended'> = ({ state, emit }, { endedAt }, at) => {
  state.record.alertEndedAt = endedAt;
  emit({ kind: 'alert-ended', at, data: { endedAt } });
};

import { updatedPublicly } from '../recurring-clocks.ts';
import type { Handler } from './handler.ts';

/** P2's clock stops only when the workaround is applied and confirmed. */
export const workaround: Handler<'workaround'> = (draft, { what, confirmedBy }, at) => {
  const { record } = draft.state;
  record.workaround = { what, confirmedBy, at };
  record.milestones.workaroundAt ??= at;
  record.state = 'in-progress';
  draft.emit({ kind: 'workaround-applied', at, data: { what, confirmedBy } });
  updatedPublicly(draft, at);
};

import type { Finding } from '@perennial/domain/delivery/migration/run/rules';
import { asReason } from '@perennial/messages/plain';
import { block, type Draft } from './draft.ts';

/** Not the name of a step, so the rounds go on for all other tables. */
const step = 'reverse-replication';

/** Keeps one blocker for each table whose writes do not reach the old system. `stalled` is the complete current list. */
export const handleStalled = (draft: Draft, stalled: readonly Finding[] = []): void => {
  const { state } = draft;
  const { record } = state;
  const left = record.blockers.filter((b) => b.step !== step || stalled.some((f) => f.table === b.table));
  if (left.length < record.blockers.length) state.unshown = true;
  record.blockers = left;
  for (const { id, table, verdict, ...finding } of stalled)
    block(draft, {
      step,
      ...(table === undefined ? {} : { table }),
      finding: id,
      verdict,
      ...asReason(finding),
      waivable: false,
    });
};

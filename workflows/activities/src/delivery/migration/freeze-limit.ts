/** A freeze ends by itself at the plan's limit, so that neither a broken link nor a lost worker keeps users out. */
import type { CutoverRef } from '@perennial/definitions/delivery/migration/activities';
import type { OpenRun } from './run-context.ts';

/** A duration, since the database's clock may differ from ours. Undefined for a step that an earlier release scheduled. */
export const freezeLimitMs = ({ plan }: OpenRun, { deadlineAt }: CutoverRef): number | undefined =>
  deadlineAt === undefined
    ? undefined
    : Math.min(deadlineAt - Date.now(), plan.cutover?.freezeMs ?? Infinity);

/**
 * Records refused requests as security events. To survive a flood, each process counts them per caller and procedure,
 * and writes only the 1st, 2nd, 4th, 8th ... of an hour.
 */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import {
  isWorthWriting,
  type SecurityDetail,
  type SecurityKind,
} from '@perennial/domain/platform/security-event/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Logger } from './logger.ts';

/** `procedure` is the route's pattern, never the requested path. */
export type Refusal = { kind: SecurityKind; procedure: string; about?: string; detail?: SecurityDetail };

export type NoteRefusal = (scope: Scope, refusal: Refusal) => Promise<void>;

export type RefusalDeps = {
  record: (
    scope: Scope,
    draft: {
      kind: SecurityKind;
      about?: string;
      detail: SecurityDetail;
      gather: { by: string; occurrences: number };
    },
  ) => Promise<unknown>;
  now: () => number;
  logger: Logger;
  /** How many pairs of caller and procedure are counted at a time. Further ones are only logged. Default 10,000. */
  most?: number;
};

/** Never throws, so that the caller gets its refusal even if the event cannot be stored. */
export const refusalNotes = ({ record, now, logger, most = 10_000 }: RefusalDeps): NoteRefusal => {
  let hour = 0;
  let seen = new Map<string, { happened: number; written: number }>();
  return async (scope, { kind, procedure, about, detail = {} }) => {
    const current = Math.floor(now() / hourMs);
    if (current !== hour) {
      hour = current;
      seen = new Map();
    }
    const key = JSON.stringify([scope.tenant, scope.actor.id, kind, procedure, about]);
    const tally = seen.get(key) ?? { happened: 0, written: 0 };
    if (!seen.has(key) && seen.size >= most) {
      logger.warn(
        { kind, procedure, tenant: scope.tenant },
        'failed to record a security event: too many distinct refusals this hour',
      );
      return;
    }
    seen.set(key, tally);
    tally.happened += 1;
    if (!isWorthWriting(tally.happened)) return;
    const occurrences = tally.happened - tally.written;
    tally.written = tally.happened;
    const draft = { kind, detail: { ...detail, procedure }, gather: { by: procedure, occurrences } };
    try {
      await record(scope, about === undefined ? draft : { ...draft, about });
    } catch (err) {
      // These are included in the next write.
      tally.written -= occurrences;
      logger.error(
        { err, kind, procedure, requestId: scope.requestId },
        'failed to record a security event; will retry with the next one',
      );
    }
  };
};

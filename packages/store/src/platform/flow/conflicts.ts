/** Why the store refuses a workflow's projection after a restore or a reset. Nothing is then written. */

import {
  divergedFailure,
  isSameRecord,
  numberConflict,
  type RecordIdentity,
} from '@perennial/domain/platform/flow/identity/rules';
import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';

/** The row with the workflow's number belongs to another record. */
export class ForeignRecord extends Error {
  constructor(id: string) {
    super(`failed to write ${id}: ${numberConflict.message}`);
    this.name = 'ForeignRecord';
  }
}

export const requireSameRecord = (
  id: string,
  stored: RecordIdentity | undefined,
  own: RecordIdentity,
): void => {
  if (stored && !isSameRecord(stored, own)) throw new ForeignRecord(id);
};

/** The store lacks events that precede the projection. They must be recovered first, because a stream only grows at its end. */
export class MissingEvents extends Error {
  constructor(id: string, stored: number) {
    super(`failed to write ${id}: the store has lost the events after number ${stored}`);
    this.name = 'MissingEvents';
  }
}

/** `stored`: the number of the last event in the store. */
export const requireContiguous = (
  id: string,
  stored: number,
  { record, events }: { record: { seq: number }; events: readonly { seq: number }[] },
): void => {
  if ((events[0]?.seq ?? record.seq + 1) > stored + 1) throw new MissingEvents(id, stored);
};

/** The workflow went back in time, and has given a used number to a new event. It must be restarted from the store. */
export class DivergedEvents extends Error {
  constructor(stream: string, seq: number) {
    super(`failed to write ${stream}: the store has another event with the number ${seq}`);
    this.name = divergedFailure;
  }
}

type Identified = Pick<FlowEvent<string>, 'seq' | 'kind' | 'at' | 'requestId'> & { actor: { id: string } };

/**
 * Proves that events which look like repeats are in the audit stream. `numbered`: the stream uses the events' own
 * numbers, as those of tickets and approvals do.
 */
export const requireStored = async (
  { audit }: Collections,
  session: Session,
  { tenant, stream }: { tenant: string; stream: string },
  repeats: readonly Identified[],
  { numbered }: { numbered: boolean },
): Promise<void> => {
  if (repeats.length === 0) return;
  const timeOf = ({ at }: Identified): string => new Date(at).toISOString();
  const candidates = numbered
    ? { seq: { $in: repeats.map(({ seq }) => seq) } }
    : { 'event.at': { $in: repeats.map(timeOf) } };
  const stored = await audit.find({ tenant, stream, ...candidates }, { session }).toArray();
  for (const repeat of repeats) {
    const isStored = stored.some(
      ({ event: { seq, at, action, actor, cause } }) =>
        (!numbered || seq === repeat.seq) &&
        at === timeOf(repeat) &&
        action.endsWith(`.${repeat.kind}`) &&
        actor.id === repeat.actor.id &&
        cause.requestId === repeat.requestId,
    );
    if (!isStored) throw new DivergedEvents(stream, repeat.seq);
  }
};

type Version = { seq: number; rev: number };

/** A reset workflow applies its commands again in fewer writes, so its revision falls behind while its events do not. */
export const withLaterRevision = <R extends Version>(record: R, stored: Version | undefined): R =>
  stored && record.seq > stored.seq && record.rev <= stored.rev ? { ...record, rev: stored.rev + 1 } : record;

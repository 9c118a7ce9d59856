/** Why the store refuses a workflow's projection after a restore. Nothing is written in either case. */
import { isSameRecord, numberConflict, type RecordIdentity } from '@perennial/domain/flow/identity/rules';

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

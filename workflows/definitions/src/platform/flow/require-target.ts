import {
  isForAnotherRecord,
  numberConflict,
  type RecordIdentity,
  type Targeted,
} from '@perennial/domain/platform/flow/identity/rules';
import { refusalFailure } from './refusal.ts';

/** For update validators: rejects a command meant for another record with the same number before it enters the history. */
export const requireTarget = (record: RecordIdentity, command: Targeted): void => {
  if (isForAnotherRecord(record, command))
    throw refusalFailure('flow.notStarted', numberConflict, { retryAfterS: 60 });
};

import type { RecordCollection } from '@perennial/domain/platform/record/layout';
import type { Logger } from '@perennial/service-kit/logger';
import type { Store } from '../../../store.ts';

export type ReminderDeps = {
  store: Pick<
    Store,
    | 'calendars'
    | 'changeNotices'
    | 'changes'
    | 'contracts'
    | 'deliveries'
    | 'identity'
    | 'registers'
    | RecordCollection
  >;
  now: () => number;
  logger: Logger;
};

import type { RecordCollection } from '@perennial/domain/record/types';
import type { Logger } from '@perennial/service-kit/logger';
import type { Store } from '@perennial/store/ports';

export type ReminderDeps = {
  store: Pick<
    Store,
    'calendars' | 'changeNotices' | 'changes' | 'deliveries' | 'identity' | 'registers' | RecordCollection
  >;
  now: () => number;
  logger: Logger;
};

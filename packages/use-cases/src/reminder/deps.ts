import type { Logger } from '@perennial/service-kit/logger';
import type { Store } from '@perennial/store/ports';

export type ReminderDeps = {
  store: Pick<
    Store,
    | 'calendars'
    | 'changeNotices'
    | 'changes'
    | 'deliveries'
    | 'identity'
    | 'improvements'
    | 'registers'
    | 'regulations'
  >;
  now: () => number;
  logger: Logger;
};

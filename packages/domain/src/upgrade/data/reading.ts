import { type Message, msg, type Text, textsOf } from '@perennial/messages/message';
import type { DataNames } from '../../site-data/rules.ts';
import { type TableDifference, tableDifferences } from './differences.ts';
import type { FileListing, TableChecksums } from './schema.ts';

/** `before` and `after` the upgrade; `live` before steps are undone at a site that users have worked on. */
export type ReadingName = 'before' | 'after' | 'live';

/** A site's data at one time. */
export type DataReading = {
  at: number;
  tables?: TableChecksums;
  /** Its differences are those from the reading that it was compared with. */
  files?: FileListing;
  /** What should have been read and was not, as sentences. */
  failures: string[];
  /** What the plan and the site give no access to. */
  gaps: string[];
  /** The codes of `failures` and `gaps`. Older readings have none. */
  messages?: Message[];
  /** Of a rehearsal: the changes that neither the release nor the plan declares. */
  draft?: DataNames;
};

type Unread = Record<'failures' | 'gaps', Text[]>;

export type DataChanges = Pick<DataReading, 'files'> & Unread & { tables: TableDifference[] };

/** The distinct failures and gaps of the readings, with their codes. */
export const unreadIn = (...readings: DataReading[]): Unread => {
  const known = readings.flatMap(({ messages = [] }) => messages);
  const distinct = (kind: keyof Unread): Text[] =>
    textsOf([...new Set(readings.flatMap((one) => one[kind]))], known);
  return { failures: distinct('failures'), gaps: distinct('gaps') };
};

export const changesBetween = (earlier: DataReading | undefined, now: DataReading): DataChanges => {
  if (!earlier) return { tables: [], failures: [msg('data.noEarlier')], gaps: [] };
  return {
    tables: earlier.tables && now.tables ? tableDifferences(earlier.tables, now.tables) : [],
    files: earlier.files && now.files,
    ...unreadIn(earlier, now),
  };
};

import { type Message, msg, type Text, textsOf } from '@perennial/messages/message';
import type { MayChange } from '../../site-data/rules.ts';
import { type TableDifference, tableDifferences } from './differences.ts';
import { type ObjectDifference, objectDifferences } from './object-differences.ts';
import type { FileListing, FilesRequest, TableChecksums } from './schema.ts';

/** `before` and `after` the upgrade; `live` before steps are undone at a site that users have worked on. */
export type ReadingName = 'before' | 'after' | 'live';

export type Databases = {
  /** The site's own database. */
  tables?: TableChecksums;
  others?: [database: string, TableChecksums][];
};

/** The site's own database has no name here. */
export const databasesIn = ({
  tables,
  others = [],
}: Databases = {}): Map<string | undefined, TableChecksums> =>
  new Map<string | undefined, TableChecksums>(tables ? [[undefined, tables], ...others] : others);

/** A site's data at one time. */
export type DataReading = Databases & {
  at: number;
  /** Its differences are those from the reading that it was compared with. */
  files?: FileListing;
  /** What should have been read and was not, as sentences. */
  failures: string[];
  /** What the plan and the site give no access to. */
  gaps: string[];
  /** The codes of `failures` and `gaps`. Older readings have none. */
  messages?: Message[];
  /** Of a rehearsal: the changes that neither the release nor the plan declares. */
  draft?: MayChange;
  /** What the listing of files covered besides the plan's folders. */
  fileScope?: Pick<FilesRequest, 'files' | 'excludedLinks' | 'coveredLinks'>;
  /** What the comparison could not do. Unlike a failure, it stops no upgrade. */
  limits?: Message[];
  /** Of the `after` reading: what the comparison found suspicious. */
  warnings?: Message[];
  /** Of a scratch copy: the schema of its live site at the same time. */
  production?: Databases;
};

type Unread = Record<'failures' | 'gaps', Text[]>;

export type DatabaseChanges = {
  database: string | undefined;
  tables: TableDifference[];
  volatile: TableDifference[];
  /** Absent if the schema was not read both times. */
  objects?: ObjectDifference[];
};

export type DataChanges = Pick<DataReading, 'files'> & Unread & { databases: DatabaseChanges[] };

export const databaseChanges = (earlier: Databases, now: Databases): DatabaseChanges[] =>
  [...databasesIn(now)].flatMap(([database, current]) => {
    const old = databasesIn(earlier).get(database);
    if (!old) return [];
    const all = tableDifferences(old, current);
    return {
      database,
      tables: all.filter(({ isVolatile }) => !isVolatile),
      // Not every reading includes them.
      volatile: all.filter(({ isVolatile, kind }) => isVolatile && kind !== 'created' && kind !== 'dropped'),
      objects: old.schema && current.schema && objectDifferences(old.schema, current.schema),
    };
  });

/** The distinct failures and gaps of the readings, with their codes. */
export const unreadIn = (...readings: DataReading[]): Unread => {
  const known = readings.flatMap(({ messages = [] }) => messages);
  const distinct = (kind: keyof Unread): Text[] =>
    textsOf([...new Set(readings.flatMap((one) => one[kind]))], known);
  return { failures: distinct('failures'), gaps: distinct('gaps') };
};

export const changesBetween = (earlier: DataReading | undefined, now: DataReading): DataChanges => {
  if (!earlier) return { databases: [], failures: [msg('data.noEarlier')], gaps: [] };
  return {
    databases: databaseChanges(earlier, now),
    files: earlier.files && now.files,
    ...unreadIn(earlier, now),
  };
};

/** The types of objects that a restore replaces and the account cannot list. MySQL's grants are not in a snapshot. */
export const hiddenTypesIn = (reading: Databases): string[] =>
  [...databasesIn(reading).values()]
    .flatMap(({ schema }) => schema?.hiddenTypes ?? [])
    .filter((type) => type !== 'grant');

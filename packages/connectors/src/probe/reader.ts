export type Row = (string | null)[];

/** A read-only session with a site's database. */
export type Reader = {
  /** Returns how the role could write, if it can. */
  writePrivilege: () => Promise<string | undefined>;
  read: (
    query: string,
    values: readonly string[],
    limit: number,
  ) => Promise<{ columns: string[]; rows: Row[] }>;
  /** Runs statements that we generated, in a transaction of their own, and returns the rows of the last, or streams them to `onRow`. */
  runOwn: (sql: string, onRow?: (row: Row) => void) => Promise<Row[]>;
  /** Streams every row of the result. */
  scan: (query: string, onRow: (row: Row) => void) => Promise<void>;
  /** Rejects a statement that is not a query. Needed only where `read` would run one for a privileged role. */
  requireQuery?: (query: string) => Promise<void>;
  /** Ends the transaction, so that the session can wait for another query. */
  finish: () => Promise<void>;
  close: () => Promise<void>;
};

/** A read-only session with a site's database. */
export type Reader = {
  /** Returns how the role could write, if it can. */
  writePrivilege: () => Promise<string | undefined>;
  read: (
    query: string,
    values: readonly string[],
    limit: number,
  ) => Promise<{ columns: string[]; rows: (string | null)[][] }>;
  /** Ends the transaction, so that the session can wait for another query. */
  finish: () => Promise<void>;
  close: () => Promise<void>;
};

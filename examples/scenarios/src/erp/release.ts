/** What each version of the demo ERP brings: code of its own over a schema of its own. */

export type Row = Record<string, string | null>;
/** One connection; every value comes as the database writes it. */
export type Db = { query: (text: string, values?: readonly unknown[]) => Promise<Row[]> };

export type Movement = {
  /** A UUID given by whoever sends it, so that sending it twice books it once. */
  id: string;
  item: string;
  /** Warehouse and shelf: `A-03`. */
  place: string;
  /** `L` and the month it was made in: `L2601-7`. */
  lot: string;
  /** A decimal, negative for what goes out. */
  qty: string;
};

export type Release = {
  version: string;
  /** In the order in which their rows can be put back. */
  tables: readonly string[];
  /** The columns of `stock` and `movement` that say where, with their values. */
  where: (place: string) => Record<string, string>;
  /** Gets it ready; `faults` are the planted ones. */
  start?: (faults: readonly string[]) => Promise<unknown>;
  /** The regression pack: each name with a query that answers the rows that are wrong. */
  functions: Readonly<Record<string, string>>;
};

/** The module `app.ts` of a release. */
export type ReleaseModule = { release: Release };

/** The oldest first. */
export const versions: readonly string[] = ['1.0.0', '1.1.0', '1.2.0', '1.3.0'];

/** That version and all before it. @throws Error where there is none. */
export const upTo = (version: string): string[] => {
  const index = versions.indexOf(version);
  if (index < 0) throw new Error(`there is no version ${version || '""'}; use one of ${versions.join(', ')}`);
  return versions.slice(0, index + 1);
};

/** Checksums and listings of a site's data. They hold no values, so they may leave the customer's network. */
import { z } from 'zod';

export const tableChecksum = z.object({
  /** Without the schema if that is `public`. */
  name: z.string(),
  rows: z.number(),
  /** The columns that tie each value to its row: the primary key, or all of them. */
  key: z.array(z.string()),
  /** Each column's name and checksum. The checksum is empty if the column has only NULLs. */
  columns: z.array(z.tuple([z.string(), z.string()])),
  /** Rows inserted or updated after the request's `position`. */
  written: z.number().optional(),
});
export type TableChecksum = z.infer<typeof tableChecksum>;

const storedObject = z.object({
  /** Such as `table`, `key`, `trigger`, `view`, `routine`, `event`, `grant` or `counter`. */
  type: z.string(),
  /** `table.name` for a part of a table, and `object to account` for a grant. */
  name: z.string(),
  /** Of its definition. Empty if the account may not read that. */
  hash: z.string(),
  /** The name of the object that it is dropped with. */
  parent: z.string().optional(),
  /** Of a table: each column's name, and the hash of its definition. */
  columns: z.array(z.tuple([z.string(), z.string()])).optional(),
  /** Of a view that does not run. */
  isBroken: z.boolean().optional(),
  /** Of a counter: its next number, negated if it counts down. */
  next: z
    .string()
    .regex(/^-?\d+$/)
    .optional(),
  /** The hash of what a hold of other writers changes: whether an event runs, or all of a grant. */
  access: z.string().optional(),
});
export type StoredObject = z.infer<typeof storedObject>;

const objectList = z.object({
  objects: z.array(storedObject),
  /** The privileges that the account lacks to see everything. */
  unknown: z.array(z.string()),
  /** The types whose list may be incomplete for that reason. */
  hiddenTypes: z.array(z.string()),
});
export type ObjectList = z.infer<typeof objectList>;

export const tableChecksums = z.object({
  tables: z.array(tableChecksum),
  unreadable: z.array(z.object({ name: z.string(), reason: z.string() })),
  /** PostgreSQL's next transaction id. */
  position: z.string().optional(),
  /** Set if there are more tables: the `after` of the next request. */
  next: z.string().optional(),
});
export type TableChecksums = z.infer<typeof tableChecksums>;

export const tablesRequest = z.object({
  /** The tables' keys in the reading that this one will be compared with. */
  keys: z.array(z.tuple([z.string(), z.array(z.string())])),
  position: z.string().regex(/^\d+$/).optional(),
  /** Only finds out whether each table may be read. */
  withoutRows: z.boolean().optional(),
  after: z.string().optional(),
  timeoutMs: z.int().positive(),
});
export type TablesRequest = z.infer<typeof tablesRequest>;

const listingName = z.string().regex(/^[A-Za-z0-9][\w.-]*$/);

/** Listings stay at the site, because they can be large. Only their differences are returned. */
export const filesRequest = z.object({
  saveAs: listingName.optional(),
  compareWith: listingName.optional(),
  /** Patterns of the files that may differ. */
  declared: z.array(z.string()),
  timeoutMs: z.int().positive(),
});
export type FilesRequest = z.infer<typeof filesRequest>;

/** Declared differences count only in `declared`. */
export const fileListing = z.object({
  total: z.number(),
  declared: z.number(),
  added: z.number(),
  changed: z.number(),
  removed: z.number(),
  paths: z.array(z.string()),
});
export type FileListing = z.infer<typeof fileListing>;

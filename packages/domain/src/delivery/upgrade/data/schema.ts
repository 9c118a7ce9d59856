/** Checksums and listings of a site's data. They hold no values, so they may leave the customer's network. */
import { z } from 'zod';

const listingName = z.string().regex(/^[A-Za-z0-9][\w.-]*$/);

/** Checksums of different methods cannot be compared. Absent means 1, which rounds MySQL's FLOAT and reads no schema. */
const method = z.literal([1, 2]);
export type Method = z.infer<typeof method>;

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
  /** The checksums of FLOAT columns as mysqldump prints them. */
  rounded: z.array(z.tuple([z.string(), z.string()])).optional(),
  /** The listing at the site has a line for each row, or for each group of rows. */
  listed: z.enum(['rows', 'groups']).optional(),
  isVolatile: z.boolean().optional(),
});
export type TableChecksum = z.infer<typeof tableChecksum>;

const removedName = z.object({ table: z.string(), column: z.string().optional() });
export type RemovedName = z.infer<typeof removedName>;

const staleName = z.object({ name: z.string(), isCertain: z.boolean() });
export type StaleName = z.infer<typeof staleName>;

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
  /** Of a trigger, routine or event: the removed tables and columns that it names. */
  stale: z.array(staleName).optional(),
  /** Of a view that does not run, or a program with a name that is certainly stale. */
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
  method: method.optional(),
  tables: z.array(tableChecksum),
  schema: objectList.optional(),
  /** Why the listing of rows could not be saved. */
  listingError: z.string().optional(),
  unreadable: z.array(z.object({ name: z.string(), reason: z.string() })),
  /** PostgreSQL's next transaction id. */
  position: z.string().optional(),
  /** Set if there are more tables: the `after` of the next request. */
  next: z.string().optional(),
});
export type TableChecksums = z.infer<typeof tableChecksums>;

/** Listing a value by row takes about 16 bytes at the site, and several times as long as adding it to a group. */
export const listingBudget = { usual: 2_000_000, rehearsal: 40_000_000 };

export const tablesRequest = z.object({
  method: method.optional(),
  /** Another database on the connection's server. */
  database: z.string().optional(),
  /** Reads the schema instead of the rows. */
  objects: z.boolean().optional(),
  /** With `objects`: lists only the programs that name one of these. */
  removed: z.array(removedName).optional(),
  withVolatile: z.boolean().optional(),
  /** Keeps hashes of the rows at the site. They must stay there, because a value can be guessed from its hash. */
  listing: z
    .object({
      saveAs: listingName,
      /** Patterns of the tables that are listed by row, whatever their size. */
      byRow: z.array(z.string()),
      byGroup: z.array(z.string()),
      /** How many values of other tables may be listed by row. */
      budget: z.number(),
    })
    .optional(),
  /** The tables' keys in the reading that this one will be compared with. */
  keys: z.array(z.tuple([z.string(), z.array(z.string())])),
  position: z.string().regex(/^\d+$/).optional(),
  /** Only finds out whether each table may be read. */
  withoutRows: z.boolean().optional(),
  after: z.string().optional(),
  timeoutMs: z.int().positive(),
});
export type TablesRequest = z.infer<typeof tablesRequest>;

/** Compares two listings of rows at the site. */
export const rowsRequest = z.object({
  database: z.string().optional(),
  earlier: listingName,
  later: listingName,
  /** `columns`: the position of each common column in the two listings. */
  tables: z.array(
    z.object({ name: z.string(), columns: z.array(z.tuple([z.int().min(0), z.int().min(0)])) }),
  ),
  timeoutMs: z.int().positive(),
});
export type RowsRequest = z.infer<typeof rowsRequest>;

/** `columns`: which of the request's columns differ in the rows that both listings have. */
export const rowCounts = z.object({
  added: z.number(),
  changed: z.number(),
  deleted: z.number(),
  columns: z.array(z.int()),
});
export type RowCounts = z.infer<typeof rowCounts>;

/** Listings stay at the site, because they can be large. Only their differences are returned. */
export const filesRequest = z.object({
  saveAs: listingName.optional(),
  compareWith: listingName.optional(),
  /** Patterns of the files that may differ. */
  declared: z.array(z.string()),
  /** Configuration files, besides the plan's folders. */
  files: z.array(z.string()).optional(),
  /** The links whose targets a restore replaces. If absent, as in older readings, links themselves are not listed. */
  coveredLinks: z.array(z.string()).optional(),
  /** Reports what was added or changed behind other links as `kept`. */
  separatesKept: z.boolean().optional(),
  /** Links that are compared as links, and not followed. */
  excludedLinks: z.array(z.string()).optional(),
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
  /** The first few of the changed paths that are links with another target. */
  relinked: z.array(z.string()).optional(),
  /** Differences that a restore leaves alone. They are in no other count. */
  kept: z.object({ count: z.number(), paths: z.array(z.string()) }).optional(),
  /** The request's `files` that differ, declared or not. Absent if the agent is too old to read them. */
  configuration: z.array(z.string()).optional(),
});
export type FileListing = z.infer<typeof fileListing>;

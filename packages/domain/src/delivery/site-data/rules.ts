/** The data of a customer's ERP: what backups save, and what upgrades compare. */

export const databaseEngines = ['postgresql', 'mysql'] as const;
export type DatabaseEngine = (typeof databaseEngines)[number];

/** Tables, `table.column`s and file paths. `*` matches any text. */
export type DataNames = { tables?: string[]; columns?: string[]; files?: string[] };

/** A table may lose this many rows, or this share of its rows if that is more. */
export type DeletionLimit = { table: string; rows: number; percent: number };

/** What an upgrade may change. `DATABASE/` before a name limits it to that database. */
export type MayChange = DataNames & {
  /** Tables that may be created, or gain rows. */
  rowsAdded?: string[];
  /** `table.column`s whose values may change. */
  rowsChanged?: string[];
  /** Tables that may lose rows, as long as a tenth of them stays. */
  rowsDeleted?: string[];
  /** Only in a rehearsal's draft: narrower bounds for its `rowsDeleted`. */
  deletionLimits?: DeletionLimit[];
  /** Tables whose rows may all be replaced, by at least a tenth as many. */
  rowsReplaced?: string[];
  /** Stored objects, as `type name`, that may be created or redefined. */
  definitions?: string[];
  /** Stored objects that may also be dropped. With neither list, changes of the schema are only reported. */
  objects?: string[];
};

/**
 * What belongs to a site besides its own database and folders: further databases on the same server, links whose
 * target is the site's alone, and configuration files. `*` matches any text, and `{db}` is the name of its own database.
 */
export type Cover = { databases?: string[]; links?: string[]; files?: string[] };

/** What upgrades leave alone on purpose. It takes precedence over `Cover`. */
export type Exclusions = Cover & { accounts?: string[]; jobs?: string[]; objects?: string[] };

export type SiteData = {
  /** `mysql` includes MariaDB. */
  engine?: DatabaseEngine;
  /** Folders of users' files: absolute, or relative to the site's folder. */
  folders?: string[];
  /** What the application writes by itself, such as sessions. It is backed up, but not compared. */
  volatile?: DataNames;
  cover?: Cover;
};

/** The users' writes that a rollback discards. Instants are epoch ms. */

import type { Text } from '@perennial/messages/plain';

/** `atLeast`: a large table is compared in groups of rows, so the numbers are lower bounds. */
export type ChangedRows = { added: number; changed: number; deleted: number; atLeast?: true };

export const objectChanges = ['added', 'changed', 'removed', 'broken', 'lowered'] as const;
export type ObjectChange = { type: string; name: string; change: (typeof objectChanges)[number] };

export type TableLoss = {
  /** `DATABASE/table` outside the site's own database. */
  name: string;
  /** Its rows when users came back, and when the loss was counted. */
  before: number;
  now: number;
  /** Rows inserted or updated in between. Absent where the database cannot tell. */
  written?: number;
  counts?: ChangedRows;
  /** Set if only the values in these columns are lost. */
  columns?: string[];
  /** Columns that were added since, and hold values. */
  filled?: string[];
};

export type FileChanges = {
  added: number;
  changed: number;
  removed: number;
  /** The first few. */
  paths: string[];
  /** Links that have another target. */
  relinked?: string[];
  /** Not lost: a restore leaves these as they are. */
  kept?: { count: number; paths: string[] };
};

export type Loss = {
  since: number;
  countedAt: number;
  /** Only the tables and columns that the upgrade added are discarded. */
  addedOnly?: true;
  /** The first 50 changed tables. The site's evidence lists all of them. */
  tables: TableLoss[];
  moreTables?: number;
  /** The first 50 views, routines and other stored objects that have changed. */
  objects?: ObjectChange[];
  moreObjects?: number;
  /** Changed tables that the plan calls volatile. Alone, they need no signature. */
  volatile?: TableLoss[];
  files?: FileChanges;
  /** What could not be counted, and why. */
  unknown: string[];
  /** What the safety copy will lack, as found while users were online. */
  warnings?: string[];
  /** The codes of `unknown` and `warnings`. Never add them to a stored loss: its signatures cover every field. */
  messages?: Text[];
  /** Where the discarded data was saved. */
  backup?: string;
};

export const fileCount = ({ added, changed, removed }: FileChanges): number => added + changed + removed;

/** What could not be counted may be lost. */
export const losesData = ({
  tables,
  objects = [],
  files,
  unknown,
}: Pick<Loss, 'tables' | 'objects' | 'files' | 'unknown'>): boolean =>
  tables.length > 0 ||
  objects.length > 0 ||
  unknown.length > 0 ||
  (files !== undefined && fileCount(files) > 0);

/** The type of the record that is signed. Its id is `{upgrade}/{site}`. */
export const lossRecordType = 'rollback-loss';

export const lossPolicyId = 'data-loss';

export const lossGatePrefix = 'rollback-';

/** The `step` of the blocker of a site whose rollback is held. */
export const heldStep = 'rollback';

/** The users' writes that a rollback discards. Instants are epoch ms. */

import type { Text } from '@perennial/messages/plain';

export type TableLoss = {
  name: string;
  /** Its rows when users came back, and when the loss was counted. */
  before: number;
  now: number;
  /** Rows inserted or updated in between. Absent where the database cannot tell. */
  written?: number;
  /** Set if only the values in these columns are lost. */
  columns?: string[];
};

export type FileChanges = {
  added: number;
  changed: number;
  removed: number;
  /** The first few. */
  paths: string[];
};

export type Loss = {
  since: number;
  countedAt: number;
  /** Only the tables and columns that the upgrade added are discarded. */
  addedOnly?: true;
  /** The first 50 changed tables. The site's evidence lists all of them. */
  tables: TableLoss[];
  moreTables?: number;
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
export const losesData = ({ tables, files, unknown }: Pick<Loss, 'tables' | 'files' | 'unknown'>): boolean =>
  tables.length > 0 || unknown.length > 0 || (files !== undefined && fileCount(files) > 0);

/** The type of the record that is signed. Its id is `{upgrade}/{site}`. */
export const lossRecordType = 'rollback-loss';

export const lossPolicyId = 'data-loss';

export const lossGatePrefix = 'rollback-';

/** The `step` of the blocker of a site whose rollback is held. */
export const heldStep = 'rollback';

/** A file to import, whatever its format. */

import type { FieldFault } from '@perennial/domain/errors';
import type { Message } from '@perennial/messages/message';
import type { Note } from '@perennial/tabular/grid';
import type { At } from './check-rows.ts';
import type { Patch } from './merge.ts';

/** An import is validated in memory and answered within one request. */
export const maxImportRows = 50_000;

export type ImportRow = {
  id: string | undefined;
  /** As the file names it. Times without an offset are in this site's zone. */
  site?: string | undefined;
  /** The fields that the file has for this row. */
  patch: (
    stored: unknown,
    timeZone: string,
    report: (field: string, fault: Message & { code: string }) => void,
  ) => Patch;
};

export type ImportFile = {
  rows: ImportRow[];
  at: At;
  ignored: Note[];
  /** Adds the sheet and the column's heading to an error. Absent for YAML and JSON. */
  locate?: (fault: FieldFault) => FieldFault;
};

/** What the readers of the three file formats return. */

import type { FieldFault } from '@perennial/domain/errors';
import type { Message } from '@perennial/messages/message';
import type { Place } from '@perennial/tabular/error';

export type HolidayRow = {
  /** `/line/3`, or a JSON pointer. */
  path: string;
  /** As written: one date, a range or a list. */
  dates: string;
  kind: string;
  name: string;
  /** The sheet and heading of each field, for a CSV or Excel file. */
  places?: Record<'date' | 'kind' | 'name', Place>;
};

export type HolidayRows = {
  rows: HolidayRow[];
  errors: FieldFault[];
  /** What the file has that was not read. */
  ignored: (Message & { code: string })[];
  /** The year that the file says it is for. */
  year?: number | undefined;
};

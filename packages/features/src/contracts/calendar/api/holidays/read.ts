/** Reads a holiday file: CSV, Excel, JSON or iCalendar, told apart by their content. */
import { DomainError } from '@perennial/domain/errors';
import type { LineOf } from '@perennial/domain/input/yaml/lines';
import { parseFile } from '@perennial/domain/input/yaml/parse';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import type { DateOrder } from '@perennial/tabular/dates';
import { decodeText } from '@perennial/tabular/decode';
import { TableError } from '@perennial/tabular/error';
import { isCompoundFile, isZip } from '@perennial/tabular/workbook/open';
import { daysOf, type HolidayDay } from './days.ts';
import { icalendarRows } from './icalendar-rows.ts';
import { jsonRows } from './json-rows.ts';
import type { HolidayRows } from './rows.ts';
import { tableRows } from './table-rows.ts';

export type ReadOptions = {
  /** The calendar's, for iCalendar times in UTC. */
  timeZone: string;
  year?: number | undefined;
  encoding?: string | undefined;
  sheet?: string | undefined;
  dateOrder?: DateOrder | undefined;
};

export type HolidayFile = { year: number; days: HolidayDay[]; ignored: HolidayRows['ignored'] };

/** Also after a comment or a Markdown fence, so that the error is about JSON. A CSV title may begin with a bracket. */
const looksLikeJson = /^\s*((\/\/|```).*\s+)?(\{|\[\s*[{["\]\d])/;

const lineInPath: LineOf = (path) => Number(/^\/line\/(\d+)/.exec(path)?.[1]) || undefined;

const rowsOf = async (
  bytes: Uint8Array,
  options: ReadOptions,
): Promise<HolidayRows & { lineOf?: LineOf }> => {
  const { encoding, sheet, timeZone, year } = options;
  const text = isZip(bytes) || isCompoundFile(bytes) ? '' : decodeText(bytes, encoding);
  if (/^\s*BEGIN:VCALENDAR/i.test(text)) return icalendarRows(text, timeZone, year);
  if (!looksLikeJson.test(text)) return tableRows(bytes, { encoding, sheet });
  const parsed = parseFile(text, true);
  if ('errors' in parsed) throw invalid(parsed.errors);
  return { ...jsonRows(parsed.value), lineOf: parsed.lineOf };
};

/** This route's callers expect a 400 for an encoding, and `/line/N` as the path. */
const asRefusal = ({ fault }: TableError): DomainError => {
  const errors = [{ ...fault, path: fault.line === undefined ? '' : `/line/${fault.line}` }];
  return fault.code === 'encoding'
    ? new DomainError('request.malformed', fault, { errors })
    : invalid(errors);
};

/** @throws DomainError `request.invalid` with every error and its line. */
export const readHolidayFile = async (bytes: Uint8Array, options: ReadOptions): Promise<HolidayFile> => {
  const read = await rowsOf(bytes, options).catch((e: unknown) => {
    throw e instanceof TableError ? asRefusal(e) : e;
  });
  const { days, year, errors } = daysOf(read, options);
  if (errors.length > 0) throw invalid(withLines(errors, read.lineOf ?? lineInPath));
  if (year === undefined || days.length === 0) {
    const message = year === undefined ? msg('holidays.none') : msg('holidays.noneIn', { year });
    throw invalid([{ path: '', code: 'empty', ...message }]);
  }
  return { year, days, ignored: read.ignored };
};

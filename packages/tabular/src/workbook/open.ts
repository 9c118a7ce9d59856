/** Opens an .xlsx workbook. Source: ECMA-376 part 1, chapter 18 (SpreadsheetML). */

import { msg } from '@perennial/messages/message';
import { type Archive, type ArchiveLimits, openArchive, unreadable, uploadLimits } from './archive.ts';
import { type Run, richTextReader } from './rich-text.ts';
import { isTrue, type SheetLayout, type SheetRow, streamRows, type WorkbookContext } from './sheet.ts';
import { readStyles } from './styles.ts';

export type Sheet = {
  name: string;
  hidden: boolean;
  /** Streams the rows, and fills `layout` on the way. May be called again. */
  rows: (layout?: SheetLayout) => AsyncGenerator<SheetRow[]>;
};

const sharedStrings = async (archive: Archive): Promise<(string | Run[])[]> => {
  const strings: (string | Run[])[] = [];
  const { open, text, close, take } = richTextReader();
  await archive.read('xl/sharedStrings.xml', {
    open,
    text,
    close: (name) => (name === 'si' ? void strings.push(take()) : close(name)),
  });
  return strings;
};

const partsById = async (archive: Archive): Promise<Map<string, string>> => {
  const parts = new Map<string, string>();
  await archive.read('xl/_rels/workbook.xml.rels', {
    open: (name, { Id, Target }) => {
      if (name === 'Relationship' && Id !== undefined && Target !== undefined)
        parts.set(Id, Target.startsWith('/') ? Target.slice(1) : `xl/${Target}`);
    },
  });
  return parts;
};

export const isZip = (bytes: Uint8Array): boolean =>
  bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] ?? 0) < 0x08;

/** The container of .xls and .et files, and of any workbook with a password. */
export const isCompoundFile = (bytes: Uint8Array): boolean =>
  [0xd0, 0xcf, 0x11, 0xe0].every((byte, i) => bytes[i] === byte);

/**
 * Returns all sheets in their order, hidden ones included.
 * @throws TableError `xlsx`
 */
export const openWorkbook = async (
  bytes: Uint8Array,
  limits: ArchiveLimits = uploadLimits,
): Promise<Sheet[]> => {
  if (isCompoundFile(bytes)) throw unreadable(msg('table.oldFormat'));
  const archive = isZip(bytes) ? await openArchive(bytes, limits) : undefined;
  if (!archive?.has('xl/workbook.xml')) throw unreadable(msg('table.notXlsx'));
  const parts = await partsById(archive);
  const book: WorkbookContext = {
    strings: await sharedStrings(archive),
    styles: await readStyles(archive),
    since1904: false,
    isUncalculated: false,
  };
  const sheets: Sheet[] = [];
  await archive.read('xl/workbook.xml', {
    open: (element, a) => {
      if (element === 'workbookPr') book.since1904 ||= isTrue(a.date1904);
      if (element === 'calcPr') book.isUncalculated = isTrue(a.fullCalcOnLoad);
      if (element !== 'sheet') return;
      const name = a.name ?? '';
      const part = parts.get(Object.entries(a).find(([key]) => key.endsWith(':id'))?.[1] ?? '');
      if (part === undefined || !archive.has(part)) throw unreadable(msg('table.sheetMissing', { name }));
      const hidden = a.state === 'hidden' || a.state === 'veryHidden';
      sheets.push({ name, hidden, rows: (layout) => streamRows(archive, part, book, layout) });
    },
  });
  return sheets;
};

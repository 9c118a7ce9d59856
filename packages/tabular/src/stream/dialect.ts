/** How a file's bytes are cut into records and fields. */
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { byteOrderMark } from '../decode.ts';

export type FileEncoding = Encoding | 'utf-16le';

export type Dialect = {
  encoding: FileEncoding;
  separator: string;
  /** `auto`: a line feed, with or without a carriage return before it. */
  terminator: string;
  /** Doubled inside a quoted field. Undefined: fields are not quoted, as bcp writes them. */
  quote: string | undefined;
  /** An unquoted field with this text is NULL. */
  nullText: string;
};

export const autoTerminator = 'auto';

type Shape = Pick<Dialect, 'separator' | 'terminator' | 'quote' | 'nullText'>;

const quoted = (separator: string): Shape => ({
  separator,
  terminator: autoTerminator,
  quote: '"',
  nullText: '',
});
/** bcp -c and bcp -w: tabs, no quotes, nothing for NULL and one NUL character for the empty text. */
const bcp: Shape = { separator: '\t', terminator: autoTerminator, quote: undefined, nullText: '' };

/** The default dialect for each file extension. */
export const shapes: Readonly<Record<string, Shape>> = {
  '.csv': quoted(','),
  '.tsv': quoted('\t'),
  '.txt': bcp,
  '.dat': bcp,
  '.bcp': bcp,
};

/** Numbers of one code unit each: of UTF-16 two bytes, else one. */
export const unitsOf = (text: string): number[] =>
  Array.from({ length: text.length }, (_, i) => text.charCodeAt(i));

/** A byte order mark wins over any setting. Throws for big-endian UTF-16, which no Windows program writes. */
export const markOf = (head: Uint8Array): { encoding: FileEncoding; length: number } | undefined => {
  const mark = byteOrderMark(head);
  if (mark?.encoding === 'utf-16be')
    throw new Error('it is UTF-16 in big-endian order; save it as UTF-8 or as "Unicode" of Windows');
  return mark && { encoding: mark.encoding, length: mark.bytes.length };
};

import { TextDecoder } from 'node:util';

/** What Notepad calls "Unicode" begins with a mark. */
const marks = [
  { bytes: [0xff, 0xfe], encoding: 'utf-16le' },
  { bytes: [0xfe, 0xff], encoding: 'utf-16be' },
] as const;

/** The text of a file that somebody has saved, without its byte order mark; undefined where it is neither UTF-8 nor marked. */
export const fileText = (bytes: Uint8Array): string | undefined => {
  const marked = marks.find((mark) => mark.bytes.every((byte, i) => bytes[i] === byte));
  try {
    return new TextDecoder(marked?.encoding ?? 'utf-8', { fatal: true }).decode(bytes);
  } catch (error) {
    if (error instanceof TypeError) return undefined;
    throw error;
  }
};

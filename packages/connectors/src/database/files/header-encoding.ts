import { isUtf8 } from 'node:buffer';
import { open } from 'node:fs/promises';
import { detectEncoding } from '@perennial/tabular/decode';

const headBytes = 65_536;
const lineFeed = 0x0a;

/**
 * Excel saves Chinese text files in GBK, without a byte order mark. Returns that encoding if the first line is not
 * UTF-8. Invalid bytes further down are a row's fault, and are quarantined.
 */
export const headerEncoding = async (path: string): Promise<'gb18030' | undefined> => {
  await using handle = await open(path);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(headBytes), 0, headBytes, 0);
  const head = buffer.subarray(0, bytesRead);
  const lines = head.subarray(0, head.lastIndexOf(lineFeed) + 1 || undefined);
  const first = lines.subarray(0, lines.indexOf(lineFeed) + 1 || undefined);
  return !isUtf8(first) && detectEncoding(lines) === 'gb18030' ? 'gb18030' : undefined;
};

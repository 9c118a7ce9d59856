import { isUtf8 } from 'node:buffer';

const maxBytes = 2_400_000;

/** Bytes that pair up as GBK. The second may not be ASCII, or the first letter of a secret could escape its redaction. */
const gbkPairs = /^(?:[^\x80-\xff]|[\x81-\xfe][\x80-\xfe])*$/;

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

/** `line` has one character for each byte. A line of UTF-8 that was cut still has more good characters than bad ones. */
const decodeLine = (line: string): string => {
  const bytes = Buffer.from(line, 'latin1');
  const text = bytes.toString();
  const isDamaged = !isUtf8(bytes) && count(text, /\ufffd/g) > count(text, /\p{sc=Han}/gu);
  return isDamaged && gbkPairs.test(line) ? new TextDecoder('gbk').decode(bytes) : text;
};

/** Collects output, keeping only the tail if it is long. Each line may be UTF-8 or GBK. */
export const textTail = () => {
  let chunks: Uint8Array[] = [];
  let length = 0;
  return {
    add: (chunk: Uint8Array): void => {
      chunks.push(chunk);
      length += chunk.length;
      if (length <= maxBytes) return;
      length = maxBytes / 2;
      chunks = [Buffer.concat(chunks).subarray(-length)];
    },
    read: (): string => {
      const bytes = Buffer.concat(chunks);
      return isUtf8(bytes)
        ? bytes.toString()
        : bytes.toString('latin1').split('\n').map(decodeLine).join('\n');
    },
  };
};

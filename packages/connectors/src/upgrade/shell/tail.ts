import { decodeOutput } from '@perennial/tabular/decode';

const maxBytes = 2_400_000;

/** Collects output, keeping only the tail if it is long. */
export const textTail = () => {
  let chunks: Uint8Array[] = [];
  let length = 0;
  return {
    add: (chunk: Uint8Array): void => {
      chunks.push(chunk);
      length += chunk.length;
      if (length <= maxBytes) return;
      const tail = Buffer.concat(chunks).subarray(-maxBytes / 2);
      // In UTF-8, a character has up to three continuation bytes.
      chunks = [
        tail.subarray(
          Math.max(
            0,
            tail.subarray(0, 4).findIndex((byte) => byte >> 6 !== 2),
          ),
        ),
      ];
      length = tail.length;
    },
    read: (): string => decodeOutput(Buffer.concat(chunks)),
  };
};

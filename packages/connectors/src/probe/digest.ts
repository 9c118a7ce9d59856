import { hash } from 'node:crypto';
import { probeLimits, type ResultDigest } from '@perennial/domain/prevention/probe/rules';
import type { Row } from './reader.ts';

/** Adds up the rows' hashes, so that their order does not matter, duplicates do, and memory is bounded. */
export const rowDigest = (): { add: (row: Row) => void; end: () => ResultDigest } => {
  let lines: string[] | undefined = [];
  let [count, bytes, sum] = [0, 0, 0n];
  return {
    add: (row) => {
      const line = JSON.stringify(row);
      count += 1;
      sum += BigInt(`0x${hash('sha256', line)}`);
      bytes += Buffer.byteLength(line) + 1;
      if (bytes > probeLimits.digestTextBytes) lines = undefined;
      lines?.push(line);
    },
    end: () => ({ count, hash: hash('sha256', sum.toString(16)), ...(lines && { text: lines.join('\n') }) }),
  };
};

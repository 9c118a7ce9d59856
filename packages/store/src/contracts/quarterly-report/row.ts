import { gunzipSync, gzipSync } from 'node:zlib';
import type { mongo } from 'mongoose';
import type { ReportKey, ReportReview, StoredQuarterlyReport } from './port.ts';

export type QuarterlyRow = {
  /** `{tenant}/{contract}/{period}` */
  _id: string;
  tenant: string;
  customer: string;
  hash: string;
  /** Compressed: a busy quarter has more tickets than a document may have bytes. */
  text: Buffer;
  facts: Buffer;
  sealedAt: number;
  review?: ReportReview;
};

export const reportKey = ({ tenant }: { tenant: string }, { contract, period }: ReportKey): string =>
  `${tenant}/${contract}/${period}`;

/** The driver gives its own type back for what was written as a buffer. */
const unpacked = (bytes: Buffer | mongo.Binary): string =>
  gunzipSync(Buffer.isBuffer(bytes) ? bytes : bytes.buffer).toString('utf8');

export const packed = (text: string): Buffer => gzipSync(text);

export const sealedOf = ({ hash, text, facts, sealedAt, review }: QuarterlyRow): StoredQuarterlyReport => {
  const said = unpacked(text);
  return {
    hash,
    text: said,
    report: JSON.parse(said),
    facts: JSON.parse(unpacked(facts)),
    sealedAt,
    ...(review === undefined ? {} : { review }),
  };
};

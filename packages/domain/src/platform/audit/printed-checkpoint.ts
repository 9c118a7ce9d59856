import { parseCheckpoint } from './checkpoint.ts';

/** A signed checkpoint as printed in emails and reports. Recipients can verify the log against it later. */
export type PrintedCheckpoint = {
  origin: string;
  size: number;
  /** SHA-256, base64. */
  root: string;
  /** The note's signature line. */
  signature: string;
  /** To read out or compare at a glance. */
  short: string;
  /** The whole note as one line of base64, which mail programs leave as it is; `perennial audit restored` takes it. */
  line: string;
};

/** Undefined if the note is malformed. Does not verify the signature. */
export const printCheckpoint = (note: string): PrintedCheckpoint | undefined => {
  const end = note.indexOf('\n\n');
  const checkpoint = parseCheckpoint(note.slice(0, end + 1));
  const signature = note.slice(end + 2).split('\n')[0] ?? '';
  if (end < 0 || !checkpoint || !signature.startsWith('— ')) return;
  const { origin, size } = checkpoint;
  const root = Buffer.from(checkpoint.root).toString('base64');
  const short = `${origin} ${size} ${root.slice(0, 12)}`;
  return { origin, size, root, signature, short, line: Buffer.from(note).toString('base64') };
};

/** Large files that arrive and are stored in parts of equal size, under `{key}/{offset}`. */
import { createHash } from 'node:crypto';
import { artefactLimits } from '@perennial/domain/delivery/release/rules';
import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from './context.ts';

type Rows = StoreContext['rows'];
export type PartedFile = { key: string; bytes: number };

const { partBytes } = artefactLimits;

const offsetsOf = (bytes: number): number[] =>
  Array.from({ length: Math.ceil(bytes / partBytes) || 1 }, (_, i) => i * partBytes);

export const readPart = async ({ chunks }: Rows, key: string, offset: number): Promise<Buffer | undefined> =>
  (await chunks.findOne({ _id: `${key}/${offset}` }, { promoteBuffers: true }))?.bytes;

/** A missing part is empty, so the caller must compare the hash. */
export async function* readParts(rows: Rows, { key, bytes }: PartedFile): AsyncGenerator<Buffer> {
  for (const offset of offsetsOf(bytes)) yield (await readPart(rows, key, offset)) ?? Buffer.alloc(0);
}

export const hashParts = async (rows: Rows, file: PartedFile): Promise<string> => {
  const hash = createHash('sha256');
  for await (const part of readParts(rows, file)) hash.update(part);
  return hash.digest('hex');
};

/** A part may be sent again. @throws DomainError if it would leave a gap, or has the wrong length. */
export const writePart = async (
  { chunks }: Rows,
  { key, bytes, received }: PartedFile & { received: number },
  offset: number,
  data: Buffer,
): Promise<void> => {
  const lengthAt = (at: number): number => Math.min(partBytes, bytes - at);
  if (offset > received || offset % partBytes !== 0 || data.length !== lengthAt(offset))
    throw invalidField(
      '/offset',
      'part',
      msg('release.wrongPart', { offset: received, length: lengthAt(received) }),
    );
  await chunks.replaceOne({ _id: `${key}/${offset}` }, { bytes: data }, { upsert: true });
};

export const removeParts = async ({ chunks }: Rows, { key, bytes }: PartedFile): Promise<void> => {
  await chunks.deleteMany({ _id: { $in: offsetsOf(bytes).map((offset) => `${key}/${offset}`) } });
};

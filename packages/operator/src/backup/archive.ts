/**
 * The backup file: a header, then frames of a JSON description and a zstd-compressed payload. Each frame is encrypted with
 * AES-256-GCM under a key derived from the master key, with its position as the nonce, and the last one marks the end. A
 * changed, reordered or missing frame is therefore detected as it is read.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import type { FileHandle } from 'node:fs/promises';
import { promisify } from 'node:util';
import { constants, zstdCompressSync, zstdDecompress } from 'node:zlib';
import { type MasterKey, masterKeyId, ringOf } from '@perennial/store/platform/master-key/ring';
import { z } from 'zod';
import { OperatorFailure } from '../failure.ts';
import { bufferCollector } from './free-buffers.ts';

const frameSchema = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('manifest'),
    store: z.object({
      format: z.number(),
      takenAt: z.number(),
      collections: z.array(z.object({ name: z.string(), definition: z.string() })),
    }),
    /** Encrypts the TOTP secrets in the store. */
    authSecret: z.string().optional(),
    /** Whether the data folder had the master key in a file. */
    keyInFolder: z.boolean(),
    /** Names only, so that a restored copy cannot mail customers or reach their sites. */
    settings: z.array(z.string()).optional(),
  }),
  z.object({ type: z.literal('documents'), collection: z.string() }),
  /** The next bytes of a file of the data folder. */
  z.object({ type: z.literal('file'), name: z.enum(['temporal.db', 'demo.json']) }),
  /** `missingFiles`: attachments that could not be read. Earlier releases did not count them. */
  z.object({ type: z.literal('end'), missingFiles: z.number().optional() }),
]);
export type Frame = z.infer<typeof frameSchema>;
export type Manifest = Extract<Frame, { type: 'manifest' }>;
export type FileName = Extract<Frame, { type: 'file' }>['name'];

const magic = 'PERENNIAL BACKUP ';
/** Version 1 has no key id in its header. */
const [firstVersion, version] = ['1\n', '2\n'];
const keyIdBytes = 12;
const [saltBytes, checkBytes, tagBytes] = [16, 16, 16];
/** MongoDB's batches have at most 16 MB. */
const maxFrameBytes = 32 << 20;
const decompress = promisify(zstdDecompress);
/** Fewer, larger output buffers than the default 16 KB. */
const chunkSize = 1 << 16;
const maxPendingFrames = 3;

const keysOf = (masterKey: Uint8Array, salt: Uint8Array): { key: Buffer; check: Buffer } => {
  const bytes = Buffer.from(hkdfSync('sha256', masterKey, salt, 'perennial backup', 32 + checkBytes));
  return { key: bytes.subarray(0, 32), check: bytes.subarray(32) };
};

const uint32 = (value: number, length = 4): Buffer => {
  const bytes = Buffer.alloc(length);
  bytes.writeUInt32BE(value);
  return bytes;
};

export type ArchiveWriter = {
  add(frame: Frame, payload?: Buffer): Promise<void>;
  end(missingFiles?: number): Promise<void>;
};

/** Frames are written in the order of the calls. `add` waits only if too many are pending. */
export const writeArchive = async (file: FileHandle, masterKey: Uint8Array): Promise<ArchiveWriter> => {
  const salt = randomBytes(saltBytes);
  const { key, check } = keysOf(masterKey, salt);
  await file.writeFile(Buffer.concat([Buffer.from(magic + version + masterKeyId(masterKey)), salt, check]));
  let position = 0;
  const write = async (frame: Frame, compressed: Buffer): Promise<void> => {
    const description = Buffer.from(JSON.stringify(frame));
    const cipher = createCipheriv('aes-256-gcm', key, uint32(position++, 12));
    const body = [uint32(description.length), description, compressed].map((part) => cipher.update(part));
    body.push(cipher.final(), cipher.getAuthTag());
    await file.writeFile(Buffer.concat([uint32(body.reduce((sum, { length }) => sum + length, 0)), ...body]));
  };
  const collect = bufferCollector();
  let writing = Promise.resolve();
  const pending: Promise<void>[] = [];
  const add: ArchiveWriter['add'] = async (frame, payload = Buffer.alloc(0)) => {
    collect(payload.length);
    // Not in the thread pool: buffers that wait there survive into the old generation, and the resulting full garbage
    // collections cost more than the compression.
    const compressed = zstdCompressSync(payload, {
      chunkSize,
      params: { [constants.ZSTD_c_compressionLevel]: 1 },
    });
    writing = writing.then(() => write(frame, compressed));
    // A failure is thrown by a later call.
    void Promise.allSettled([writing]);
    if (pending.push(writing) > maxPendingFrames) await pending.shift();
  };
  return {
    add,
    async end(missingFiles) {
      await add({ type: 'end', missingFiles });
      await writing;
      await file.sync();
    },
  };
};

/** Yields the frames before the end mark. @throws OperatorFailure for anything but a whole backup made with this key. */
export async function* readArchive(
  file: FileHandle,
  path: string,
  masterKey: MasterKey,
  onIncomplete?: (missingFiles: number) => void,
): AsyncGenerator<{ frame: Frame; payload: Buffer }, void> {
  const refuse = (why: string, remedy = 'use another backup; nothing was replaced'): OperatorFailure =>
    new OperatorFailure(`${path} ${why}`, remedy);
  let offset = 0;
  const readUpTo = async (length: number): Promise<Buffer> => {
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, offset);
    offset += bytesRead;
    return buffer.subarray(0, bytesRead);
  };
  const read = async (length: number): Promise<Buffer> => {
    const bytes = await readUpTo(length);
    if (bytes.length < length) throw refuse(`is incomplete: it ends after ${offset} bytes`);
    return bytes;
  };
  if (String(await readUpTo(magic.length)) !== magic)
    throw refuse('is not a Perennial backup', 'name a file written by `perennial backup`');
  const written = String(await read(version.length));
  if (written !== version && written !== firstVersion)
    throw refuse('was written by a newer version of Perennial', 'upgrade Perennial');
  const keyId = written === firstVersion ? undefined : String(await read(keyIdBytes)).replace(/\W/g, '?');
  const [salt, check] = [await read(saltBytes), await read(checkBytes)];
  const key = ringOf(masterKey)
    .keys.filter((one) => keyId === undefined || masterKeyId(one) === keyId)
    .map((one) => keysOf(one, salt))
    .find((derived) => derived.check.equals(check))?.key;
  if (!key)
    throw refuse(
      'was made with another master key, or its header is damaged',
      `set PERENNIAL_MASTER_KEY to ${keyId ? `the key ${keyId}` : 'the first key'} of the installation that was backed up; after a rotation, give both keys as CURRENT,OLD`,
    );
  const collect = bufferCollector();
  for (let position = 0; ; position += 1) {
    const damaged = refuse(`is damaged after byte ${offset}`);
    const length = (await read(4)).readUInt32BE();
    if (length < tagBytes || length > maxFrameBytes) throw damaged;
    const sealed = await read(length);
    const decipher = createDecipheriv('aes-256-gcm', key, uint32(position, 12)).setAuthTag(
      sealed.subarray(-tagBytes),
    );
    const body = decipher.update(sealed.subarray(0, -tagBytes));
    try {
      decipher.final();
    } catch {
      throw damaged;
    }
    const split = 4 + body.readUInt32BE();
    const frame = frameSchema.parse(JSON.parse(body.toString('utf8', 4, split)));
    if (frame.type === 'end' && frame.missingFiles) onIncomplete?.(frame.missingFiles);
    if (frame.type === 'end') return;
    const payload = await decompress(body.subarray(split), { chunkSize });
    collect(payload.length);
    yield { frame, payload };
  }
}

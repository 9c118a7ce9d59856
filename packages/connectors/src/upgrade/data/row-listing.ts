/** Saves the hashes of rows in the site's folder, with one file for each table. */
import { hash, randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { RunScript } from '../ports.ts';

export const folderOf = (listing: string): string => `.perennial/listings/${quote(listing)}.rows`;

export const fileOf = (database: string | undefined, table: string): string =>
  hash('sha256', JSON.stringify([database, table])).slice(0, 24);

export type RowListing = {
  begin: (file: string) => void;
  add: (line: string) => void;
  /** Rejects if any line could not be written. */
  save: (run: RunScript, listing: string, timeoutMs: number) => Promise<void>;
  close: () => Promise<void>;
};

const bufferBytes = 262_144;
const partBytes = 4_000_000;
/** A multiple of 3, so that base64 needs no padding. Large strings would stay in memory until a full collection. */
const pieceBytes = 12_000;
const keptDays = 90;

function* piecesOf(part: Buffer): Generator<string> {
  for (let at = 0; at < part.length; at += pieceBytes) yield part.toString('base64', at, at + pieceBytes);
}

/** A listing must never take the space that a rollback's safety copy needs. */
const prepare = (bytes: number): string => `mkdir -p "$folder"
touch "$folder"
find .perennial/listings -name '*.rows' -prune -mtime +${keptDays} -exec rm -rf {} +
free=$(df -Pk "$folder" | awk 'NR == 2 { print $4 }')
[ "$free" -gt ${Math.ceil(bytes / 100)} ] || { echo 'The listing would take over a tenth of the free disk space.'; exit 1; }
: >"$folder/incoming"`;

const split = `(cd "$folder" && awk '/^#/ { if (file) close(file); file = "./" substr($0, 2); printf "" >file; next } { print >file }' incoming)
rm "$folder/incoming"`;

/** The server sends rows faster than they can be saved, so they wait in a file, which has no name and ends with the process. */
export const openRowListing = async (): Promise<RowListing> => {
  const path = join(tmpdir(), `perennial-rows-${randomUUID()}`);
  const spool = await open(path, 'ax+', 0o600);
  await rm(path);
  // Lines that wait as strings would make the heap grow.
  const buffer = Buffer.alloc(bufferBytes);
  let used = 0;
  let failure: unknown;
  const flush = (): void => {
    // This runs in a driver's event handler, which must not throw.
    try {
      appendFileSync(spool.fd, buffer.subarray(0, used));
    } catch (error) {
      failure = error;
    }
    used = 0;
  };
  const add = (line: string): void => {
    if (used + line.length >= bufferBytes) flush();
    used += buffer.write(`${line}\n`, used, 'latin1');
  };
  return {
    begin: (file) => add(`#${file}`),
    add,
    save: async (run, listing, timeoutMs) => {
      flush();
      if (failure) throw failure;
      const { size } = await spool.stat();
      const part = Buffer.alloc(partBytes);
      for (let at = 0; at < size; at += partBytes) {
        const { bytesRead } = await spool.read(part, 0, partBytes, at);
        const script = `trap 'rm -f "$PERENNIAL_INPUT"' EXIT
folder=${folderOf(listing)}
${at === 0 ? prepare(size) : ''}
cat "$PERENNIAL_INPUT" >>"$folder/incoming"
${at + partBytes >= size ? split : ''}`;
        await run(script, timeoutMs, piecesOf(part.subarray(0, bytesRead)));
      }
    },
    close: () => spool.close(),
  };
};

/** Saves the hashes of rows in the site's folder, with one file for each table. */
import { hash, randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quote } from '@perennial/domain/site-data/scripts/bash';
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

const bufferLength = 65_536;
const partBytes = 1_000_000;
const keptDays = 90;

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
  let buffer = '';
  let failure: unknown;
  const flush = (): void => {
    // This runs in a driver's event handler, which must not throw.
    try {
      appendFileSync(spool.fd, buffer);
    } catch (error) {
      failure = error;
    }
    buffer = '';
  };
  const add = (line: string): void => {
    buffer += `${line}\n`;
    if (buffer.length > bufferLength) flush();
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
        await run(script, timeoutMs, part.toString('base64', 0, bytesRead));
      }
    },
    close: () => spool.close(),
  };
};

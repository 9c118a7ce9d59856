/** Unpacks the Chromium that ships with `@sparticuz/chromium`. */
import { randomUUID } from 'node:crypto';
import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { createBrotliDecompress } from 'node:zlib';

/**
 * Returns the program's path. The package's own `executablePath` writes the program in place, so a second process
 * would start it half written (ETXTBSY). Here it appears under its name only once it is complete.
 */
export const bundledChromium = async (): Promise<string> => {
  const program = join(tmpdir(), 'chromium');
  if (existsSync(program)) return program;
  const { inflate } = await import('@sparticuz/chromium');
  const archives = fileURLToPath(new URL('../bin', import.meta.resolve('@sparticuz/chromium')));
  await Promise.all(['fonts.tar.br', 'swiftshader.tar.br'].map((name) => inflate(join(archives, name))));
  const part = `${program}.${randomUUID()}`;
  try {
    await pipeline(
      createReadStream(join(archives, 'chromium.br')),
      createBrotliDecompress({ chunkSize: 2 ** 21 }),
      createWriteStream(part, { mode: 0o700, flags: 'wx' }),
    );
    await rename(part, program);
  } finally {
    await rm(part, { force: true });
  }
  return program;
};

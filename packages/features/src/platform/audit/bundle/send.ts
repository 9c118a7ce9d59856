import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { constants, createGzip } from 'node:zlib';
import type { Context } from 'hono';
import type { IntakeDeps } from '../../../api-deps.ts';
import { tarOf } from './tar.ts';
import type { BundleFile } from './tiles.ts';

export const sendBundle = (
  c: Context,
  { now, logger }: IntakeDeps,
  name: string,
  files: AsyncIterable<BundleFile>,
): Response => {
  // Most of a large bundle is scans and photos, which do not compress.
  const body = createGzip({ level: constants.Z_BEST_SPEED, chunkSize: 256 * 1024 });
  // The response has started by then. It is cut off, and no tool opens half a gzip stream.
  pipeline(tarOf(files, now()), body).catch((err) =>
    logger.error({ err, name }, 'failed to stream a bundle'),
  );
  // The default strategy counts chunks against a limit in bytes, so a slow reader would fill the memory.
  return c.body(Readable.toWeb(body, { strategy: { highWaterMark: 4 } }) as ReadableStream, 200, {
    'content-type': 'application/gzip',
    'content-disposition': `attachment; filename="${encodeURIComponent(name)}.tar.gz"`,
  });
};

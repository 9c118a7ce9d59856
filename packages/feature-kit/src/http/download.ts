import type { Context } from 'hono';

/** Sends a file that a user uploaded. The browser saves it, and runs nothing in it. */
export const sendDownload = (c: Context, bytes: Uint8Array, type: string, name: string): Response =>
  c.body(new Uint8Array(bytes), 200, {
    'Content-Type': type,
    'Content-Disposition': `attachment; filename*=UTF-8''${encodeURIComponent(name.toWellFormed()).replaceAll("'", '%27')}`,
    'Content-Security-Policy': "default-src 'none'; sandbox",
  });

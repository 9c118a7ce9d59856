import type { Context } from 'hono';

/** The `Content-Disposition` of a file whose name may be in any language. */
export const savedAs = (name: string): string =>
  `attachment; filename*=UTF-8''${encodeURIComponent(name.toWellFormed()).replaceAll("'", '%27')}`;

/** Sends a file that a user uploaded. The browser saves it, and runs nothing in it. */
export const sendDownload = (c: Context, bytes: Uint8Array, type: string, name: string): Response =>
  c.body(new Uint8Array(bytes), 200, {
    'Content-Type': type,
    'Content-Disposition': savedAs(name),
    'Content-Security-Policy': "default-src 'none'; sandbox",
  });

/** Reads the form of a personal link. What was typed survives files that are too large. */
import { attachmentBytes } from '../attachment/limit.ts';

/** The text fields come before the files, and fit into this. */
const fieldBytes = 256 * 1024;
/** A browser shows the response only once it has sent everything. Past this, it does not get one. */
const maxDiscardedBytes = 1024 * 1024 * 1024;

/** The start of a multipart body, up to its first file. */
const withoutFiles = (start: Buffer): Buffer => {
  const text = start.toString('latin1');
  const delimiter = text.slice(0, text.indexOf('\r\n'));
  const parts = text.split(delimiter).slice(0, -1);
  const fields = parts.filter((part) => !/^\r\n.*; filename=/.test(part));
  return Buffer.from([...fields, '--\r\n'].join(delimiter), 'latin1');
};

export const readLinkForm = async ({
  body,
  headers,
}: Request): Promise<{ form: FormData; isTooLarge: boolean }> => {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body ?? []) {
    if (size <= attachmentBytes) chunks.push(chunk);
    size += chunk.length;
    if (size > maxDiscardedBytes) break;
  }
  const isTooLarge = size > attachmentBytes;
  const kept = isTooLarge ? withoutFiles(Buffer.concat(chunks, fieldBytes)) : Buffer.concat(chunks);
  const form = await new Response(kept, { headers }).formData().catch((e: unknown) => {
    // A body that is no form has pressed no button.
    if (e instanceof TypeError) return new FormData();
    throw e;
  });
  return { form, isTooLarge };
};

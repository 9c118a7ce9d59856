import { isUtf8 } from 'node:buffer';
import { fileTypeFromBuffer } from 'file-type';

const programs: ReadonlySet<string> = new Set([
  'application/x-msdownload',
  'application/x-elf',
  'application/x-mach-binary',
  'application/vnd.microsoft.portable-executable',
]);

/** Programs are not accepted as attachments. */
export const isProgram = (type: string): boolean => programs.has(type);

/** Detected from the bytes, never taken from the sender. */
export const mediaTypeOf = async (bytes: Uint8Array): Promise<string> => {
  const found = await fileTypeFromBuffer(bytes);
  if (found) return found.mime;
  return isUtf8(bytes) && !bytes.includes(0) ? 'text/plain; charset=utf-8' : 'application/octet-stream';
};

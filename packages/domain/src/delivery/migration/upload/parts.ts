/** Files that are uploaded as a migration's source. A plan names a set of them as `upload:NAME`. */
import { artefactLimits } from '../../release/rules.ts';

export const uploadLimits = {
  bytes: artefactLimits.bytes,
  partBytes: artefactLimits.partBytes,
  files: 5_000,
  /** From the end of the last run that read an upload, or from its newest file. */
  keptDays: 90,
};

export type UploadedFile = {
  /** New each time that the file is uploaded. */
  id: string;
  upload: string;
  name: string;
  bytes: number;
  received: number;
  /** Present once the file is complete. */
  sha256?: string;
  uploadedAt: number;
};

export type PartQuery = { name: string; bytes: number; offset: number; id?: string };

/** Sends a file in order, part by part. */
export const sendInParts = async <File extends Pick<UploadedFile, 'id' | 'received'>>(
  name: string,
  content: Blob,
  send: (query: PartQuery, part: Blob) => Promise<File>,
): Promise<File> => {
  let file: File | undefined;
  do {
    const offset = file?.received ?? 0;
    const query = { name, bytes: content.size, offset, ...(file && { id: file.id }) };
    file = await send(query, content.slice(offset, offset + uploadLimits.partBytes));
  } while (file.received < content.size);
  return file;
};

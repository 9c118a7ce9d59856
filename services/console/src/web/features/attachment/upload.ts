/** Files of tickets: stored by their content, named by its hash. */
import { ask } from '../../api/http.ts';

/** @throws Problem */
export const storeFile = async (file: File): Promise<string> => {
  const { sha256 } = await ask<{ sha256: string }>(
    'POST',
    `/v1/attachments?name=${encodeURIComponent(file.name)}`,
    { file: { content: file, type: 'application/octet-stream' } },
  );
  return sha256;
};

/** Uploads an attachment and returns its SHA-256, by which a ticket refers to it. */
import { api } from '../../api/client.ts';

export const storeFile = async (file: File): Promise<string> => {
  const headers = { 'Content-Type': 'application/octet-stream' };
  return (await api.post('/v1/attachments', { query: { name: file.name }, body: file, headers })).sha256;
};

import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { uploadLimits } from './parts.ts';

const size = z.coerce.number().int().min(0).max(uploadLimits.bytes);

const isFileName = (name: string): boolean =>
  /^[^./\\\p{Cc}][^/\\\p{Cc}]*$/u.test(name) && Buffer.byteLength(name) <= 200;

export const partQuery = z.strictObject({
  upload: z.string().regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/, rule('upload.name')),
  name: z.string().refine(isFileName, rule('upload.fileName')),
  bytes: size.describe('Of the whole file'),
  offset: size.default(0),
  id: z.uuid().optional().describe('From the response to the first part'),
});

import { z } from 'zod';
import { encodings } from './rules.ts';

const encoding = z.enum(encodings);
const column = z.string().min(3).max(400);

/** The fields of `TextSettings`. */
export const textSettings = {
  encoding: encoding.optional(),
  columnEncodings: z.record(column, z.union([encoding, z.array(encoding).min(1).max(4)])).optional(),
  strictEncoding: z.boolean().optional(),
  parentSpelling: z.array(column).max(20_000).optional(),
};

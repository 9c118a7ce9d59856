import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const attachmentSchema = model('Attachment', {
  name: z.string().optional(),
  type: z.string(),
  createdAt: instant,
  sha256: z.string(),
  bytes: z.number(),
});

import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const entrySchema = model('RecordEntry', {
  kind: z.string().describe('Such as `ticket`, `approval` or `training-session`'),
  kindName: z.string(),
  no: z.string().describe('Its number, or else its id'),
  title: z.string(),
  link: z.string().describe('A path in the console'),
  customer: z.string().optional(),
  site: z.string().optional(),
  openedAt: instant.optional(),
});

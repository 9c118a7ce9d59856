import { writer } from '@perennial/domain/delivery/upgrade/writer-hold/output';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const writerHoldSchema = model('WriterHold', {
  from: instant,
  to: instant.optional().describe('Absent while the hold lasts'),
  releasedBy: z.string().optional(),
  releasedAtSite: z.literal(true).optional(),
  failure: z.string().optional().describe('Why the last release failed'),
  writers: z.array(writer).describe('The name `*` stands for a list that could not be read'),
  isCut: z.literal(true).optional().describe('Only the first 200 are listed'),
});

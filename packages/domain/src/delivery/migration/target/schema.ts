import { z } from 'zod';
import { closed } from '../../../input/closed.ts';

const script = z.string().min(1).max(8_000_000);

export const createTarget = closed({
  notes: z.array(z.string().min(1)).max(200).optional(),
  beforeLoad: script,
  afterLoad: script.optional(),
  atCutover: script.optional(),
});

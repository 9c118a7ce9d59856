import { z } from 'zod';
import { oneLine } from '../../text/rules.ts';
import type { CallEvent } from './rules.ts';

/** Phone systems send numbers as text or as JSON numbers. */
const text = z.union([z.string().max(200), z.number()]).transform((value) => oneLine(String(value)));
/** A call that rings at several phones names several users. */
const optional = z
  .union([
    text,
    z
      .array(text)
      .max(100)
      .transform((all) => oneLine(all.join(', '), 200)),
  ])
  .nullish()
  .transform((value) => value || undefined);

/** Zammad's generic CTI events. Unknown fields are ignored, because each phone system adds its own. */
export const callEvent = z.object({
  event: z.enum(['newCall', 'answer', 'hangup']),
  callId: text.pipe(z.string().min(1)),
  direction: z.enum(['in', 'out']),
  from: text.default(''),
  to: text.default(''),
  user: optional,
  answeringNumber: optional,
  cause: optional,
}) satisfies z.ZodType<CallEvent>;

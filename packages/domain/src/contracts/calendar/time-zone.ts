import { z } from 'zod';
import { rule } from '../../input/rule.ts';
import { isTimeZone } from './zone.ts';

export const timeZone = z
  .string()
  .max(64)
  .refine(isTimeZone, {
    params: { code: 'unknown' },
    ...rule('input.timeZone'),
  });

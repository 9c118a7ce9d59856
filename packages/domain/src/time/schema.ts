import { z } from 'zod';
import { rule } from '../input/rule.ts';

export const isoInstant = z.iso
  .datetime({ offset: true, ...rule('input.timestamp') })
  .transform((iso) => Date.parse(iso));

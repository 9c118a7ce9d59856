import { z } from 'zod';
import { rule } from '../input/rule.ts';

export const registerId = z.string().regex(/^[a-z0-9][a-z0-9._-]{0,62}$/, rule('input.id'));

import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { defineKind } from '../kind.ts';

/** The token is the last segment of the webhook's URL. */
export const ctiKind = defineKind(
  'cti',
  {},
  { token: z.string().regex(/^[\w-]{24,128}$/, rule('call.tokenFormat')) },
);

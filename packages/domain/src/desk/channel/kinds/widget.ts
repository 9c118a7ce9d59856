import { z } from 'zod';
import { registerId } from '../../../customers/register/id.ts';
import { rule } from '../../../input/rule.ts';
import { credential, defineKind } from '../kind.ts';

/** It goes into a Content-Security-Policy, so nothing but scheme, host and port may pass. */
const origin = z
  .string()
  .trim()
  .max(300)
  .regex(/^https?:\/\/[a-z\d](?:[a-z\d.-]*[a-z\d])?(?::\d{1,5})?\/?$/i, rule('widget.badOrigin'))
  .refine((text) => URL.canParse(text), rule('widget.badOrigin'));

/** The chat inside one customer's ERP. `origins` are the pages that may show it. */
export const widgetKind = defineKind(
  'widget',
  { customer: registerId, origins: z.array(origin).min(1).max(20) },
  { signingKey: credential.min(32) },
);

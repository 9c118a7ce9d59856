import { z } from 'zod';
import { closed } from '../input/closed.ts';
import { rule } from '../input/rule.ts';
import { reasonText } from '../reason/schema.ts';
import { text } from '../record/schema.ts';
import { registerId } from '../register/id.ts';
import { interfaceRow } from '../register/schema.ts';
import { riskClasses } from './rules.ts';

export const interfaceChangeBody = closed({
  kind: interfaceRow.shape.kind.optional().describe('Every interface of this kind'),
  interfaces: z.array(registerId).min(1).max(200).optional(),
  version: text(60).describe('The new protocol version. Interfaces that have it already are left out'),
  risk: z.enum(riskClasses),
  reason: reasonText,
  impact: text(2_000),
  rollbackPlan: text(4_000),
}).refine(({ kind, interfaces }) => (kind === undefined) !== (interfaces === undefined), {
  path: ['kind'],
  ...rule('customization.kindOrInterfaces'),
});

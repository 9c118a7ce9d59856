import { z } from 'zod';
import { rule } from '../input/rule.ts';
import { reasonText } from '../reason/schema.ts';
import { registerId } from '../register/schema.ts';
import { auditScopes } from './auditor.ts';

const instant = z.iso
  .datetime({ offset: true, ...rule('input.timestamp') })
  .transform((iso) => Date.parse(iso));

export const auditGrantBody = z.strictObject({
  person: registerId.describe('Id of the person, or of an auditor key that names none'),
  from: instant.describe('Tickets opened from here on'),
  to: instant.describe('and before here may be read'),
  scopes: z
    .array(z.enum(auditScopes))
    .min(1, rule('auditGrant.scopesRequired'))
    .transform((given) => auditScopes.filter((scope) => given.includes(scope))),
  reason: reasonText,
  expiresAt: instant,
});

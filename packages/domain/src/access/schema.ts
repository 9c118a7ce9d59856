import { z } from 'zod';
import { rule } from '../input/rule.ts';
import { reasonText } from '../reason/schema.ts';
import { registerId } from '../register/schema.ts';
import { auditScopes } from './auditor.ts';

const instant = z.iso
  .datetime({ offset: true, ...rule('input.timestamp') })
  .transform((iso) => Date.parse(iso));

export const auditGrantBody = z.strictObject({
  person: registerId.describe('The person’s id, or the id of an auditor key without a person'),
  from: instant.describe('The auditor may read tickets opened at or after this time'),
  to: instant.describe('The auditor may read tickets opened before this time'),
  scopes: z
    .array(z.enum(auditScopes))
    .min(1, rule('auditGrant.scopesRequired'))
    .transform((given) => auditScopes.filter((scope) => given.includes(scope))),
  reason: reasonText,
  expiresAt: instant,
});

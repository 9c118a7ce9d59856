import { z } from 'zod';
import { registerId } from '../../customers/register/schema.ts';
import { rule } from '../../input/rule.ts';
import { isoInstant } from '../../time/schema.ts';
import { reasonText } from '../reason/schema.ts';
import { auditScopes } from './auditor.ts';

export const auditGrantBody = z.strictObject({
  person: registerId.describe('The person’s id, or the id of an auditor key without a person'),
  from: isoInstant.describe('The auditor may read tickets opened at or after this time'),
  to: isoInstant.describe('The auditor may read tickets opened before this time'),
  scopes: z
    .array(z.enum(auditScopes))
    .min(1, rule('auditGrant.scopesRequired'))
    .transform((given) => auditScopes.filter((scope) => given.includes(scope))),
  reason: reasonText,
  expiresAt: isoInstant,
});

import { roles } from '@perennial/domain/scope/rules';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const apiKeySchema = model('ApiKey', {
  id: z.string(),
  name: z.string(),
  customer: z.string().optional(),
  revokedAt: instant.optional(),
  createdAt: instant,
  expiresAt: instant,
  role: z.enum(roles),
  person: z.string().optional(),
  createdBy: z
    .array(z.string())
    .optional()
    .describe(
      'Its creator, and those of the key that was used to create it. It ends with each of these people.',
    ),
  authorised: z
    .object({ by: z.string(), at: instant })
    .optional()
    .describe('By the customer’s owner, to act in the person’s name'),
  setup: z.literal(true).optional(),
  channel: z.string().optional().describe('The mail gateway whose key it is'),
  feed: z.literal(true).optional().describe("Set for the secret of a person's on-call calendar"),
  prefix: z.string(),
});

export const createdApiKeySchema = model('CreatedApiKey', { ...apiKeySchema.shape, secret: z.string() });

import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const tag = 'Site agents';

export const agentSchema = model('Agent', {
  id: z.string(),
  site: z.string(),
  customer: z.string(),
  revokedAt: instant.optional(),
  seenAt: instant.optional(),
  platform: z.string().optional().describe('As the agent last reported it, such as `linux` or `win32`'),
  createdAt: instant,
});

export const agentConfigSchema = model('AgentConfig', {
  id: z.string(),
  tenant: z.string(),
  url: z.string(),
  key: z.string(),
  vendorKey: z.string(),
  folder: z.string(),
  env: z.record(z.string(), z.string()).optional(),
  secrets: z.record(z.string(), z.string()).optional(),
  databases: z.array(z.string()).optional(),
  facts: z.string().optional(),
});

export const registeredAgentSchema = model('RegisteredAgent', {
  ...agentSchema.shape,
  config: agentConfigSchema,
});

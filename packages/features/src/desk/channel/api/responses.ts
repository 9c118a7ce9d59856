import { channelKindNames } from '@perennial/domain/desk/channel/schema';
import { codeFields, instant, jsonObject, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const channelSchema = model('Channel', {
  id: z.string(),
  tenant: z.string(),
  kind: z.enum(channelKindNames),
  name: z.string(),
  enabled: z.boolean(),
  settings: jsonObject,
  rev: z.number(),
  health: z.object({
    okAt: instant.optional(),
    failedAt: instant.optional(),
    error: z.string().optional().describe('Present while the last attempt has failed'),
    ...codeFields('error'),
  }),
});

export const channelTestSchema = model('ChannelTest', {
  result: z
    .enum(['passed', 'failed', 'inconclusive'])
    .describe(
      '`inconclusive`: the test message has not arrived yet, or the channel only receives requests and has had none',
    ),
  error: z.string().optional().describe('Why the test did not pass'),
});

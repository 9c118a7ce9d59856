import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { instant } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';

const rotation = z.strictObject({
  reason: reasonText,
  overlapHours: z
    .int()
    .min(0)
    .max(168)
    .default(24)
    .describe('How long messages are also signed with the previous secret. Use 0 if it has leaked'),
});

export const routes: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/webhooks/:id/rotate-secret',
    permission: 'webhook.manage',
    summary: 'Rotate a webhook’s secret',
    description: 'The new secret is returned only once. The previous one also signs during the overlap.',
    tag: 'Registers',
    body: rotation,
    reason: 'always',
    response: z.object({ earlierUntil: instant.optional(), secret: z.string() }),
    handle: async (c, { readBody, respond }) => {
      const id = c.req.param('id');
      const gone = notFound(msg('register.notFound', { id, register: 'webhooks' }));
      if (!(await store.registers.get(c.var.scope, 'webhooks', id))) throw gone;
      const { reason, overlapHours } = await readBody();
      const rotated = await store.webhooks.rotate(c.var.scope, id, {
        reason,
        overlapMs: overlapHours * hourMs,
      });
      if (!rotated) throw gone;
      const { secret, earlierUntil } = rotated;
      return respond({
        secret,
        ...(earlierUntil === undefined ? {} : { earlierUntil: new Date(earlierUntil).toISOString() }),
      });
    },
  });
};

import { revokeAgentBody } from '@perennial/domain/delivery/upgrade/agent/schema';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { agentSchema, tag } from './responses.ts';

export const revokeAgentRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/agents/:id/revoke',
    permission: 'site-agent.manage',
    summary: 'Revoke a site agent',
    description: 'Its id can be registered again, with new keys.',
    tag,
    body: revokeAgentBody,
    reason: 'always',
    response: agentSchema,
    handle: async (c, { readBody, respond }) => {
      const id = c.req.param('id');
      const missing = notFound(msg('agent.notFound', { id }));
      if (!(await store.agents.list(c.var.scope)).some((agent) => agent.id === id)) throw missing;
      const { reason } = await readBody();
      const agent = await store.agents.revoke(c.var.scope, id, reason);
      if (!agent) throw missing;
      return respond(agent);
    },
  });
};

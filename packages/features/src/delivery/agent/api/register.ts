import { type AgentConfig, registerAgentBody } from '@perennial/domain/delivery/upgrade/agent/schema';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { agentSchema, registeredAgentSchema, tag } from './responses.ts';

export const registerAgentRoute: Routes = (app, { store, urls }) => {
  route(app, {
    method: 'get',
    path: '/v1/agents',
    permission: 'site-agent.manage',
    summary: 'List site agents and when each was last seen',
    tag,
    response: list(agentSchema),
    handle: async (c, { respond }) => {
      return respond({ items: await store.agents.list(c.var.scope) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/agents',
    permission: 'site-agent.manage',
    summary: 'Register a site agent',
    description: '`config` is the agent’s configuration. It is returned only once.',
    tag,
    body: registerAgentBody,
    statuses: { 201: 'The agent and its configuration', 409: 'The id is in use' },
    response: registeredAgentSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id, site, folder, facts, databases } = await readBody();
      const place = await store.registers.get(scope, 'sites', site);
      if (!place) throw invalid([{ path: '/site', code: 'unknown', ...msg('site.notFound', { site }) }]);
      const { customer } = place;
      const {
        agent,
        privateKey: key,
        vendorKey,
      } = await store.agents.register(scope, { id, site, customer });
      const config: AgentConfig = {
        url: urls.self,
        tenant: scope.tenant,
        id,
        key,
        vendorKey,
        folder,
        ...(facts === undefined ? {} : { facts }),
        ...(databases && { databases }),
      };
      return respond({ ...agent, config }, 201);
    },
  });
};

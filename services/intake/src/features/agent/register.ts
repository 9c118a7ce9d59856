import { type AgentConfig, registerAgentBody } from '@perennial/domain/upgrade/agent/schema';
import { readBody } from '@perennial/service-kit/body';
import { invalid } from '@perennial/service-kit/problem';
import type { Routes } from '../../deps.ts';
import { route } from '../../route.ts';
import { agentView, tag } from './view.ts';

export const registerAgentRoute: Routes = (app, { store, urls }) => {
  route(app, {
    method: 'get',
    path: '/v1/agents',
    permission: 'site-agent.manage',
    summary: 'Agents at sites nobody reaches from outside, and when each was last heard of',
    tag,
    handle: async (c) => {
      const agents = await store.agents.list(c.var.scope);
      return c.json({ items: agents.map(agentView) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/agents',
    permission: 'site-agent.manage',
    summary: 'Register the agent of a site; `config` is what it is started with, and shown this once',
    tag,
    body: registerAgentBody,
    answers: { 201: 'The agent and its configuration', 409: 'The id is taken' },
    handle: async (c) => {
      const { scope } = c.var;
      const { id, site, folder, facts } = await readBody(c, registerAgentBody);
      const place = await store.registers.get(scope, 'sites', site);
      if (!place) throw invalid([{ path: '/site', code: 'unknown', message: `there is no site ${site}` }]);
      const { customer } = place;
      const {
        agent,
        privateKey: key,
        vendorKey,
      } = await store.agents.register(scope, { id, site, customer });
      const config: AgentConfig = {
        ...{ url: urls.self, tenant: scope.tenant, id, key, vendorKey, folder },
        ...(facts === undefined ? {} : { facts }),
      };
      return c.json({ ...agentView(agent), config }, 201);
    },
  });
};

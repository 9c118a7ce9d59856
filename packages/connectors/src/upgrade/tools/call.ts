/** Sends a tool call to the site's agent, or carries it out from the worker. */
import type { ToolCall, ToolResults } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import { msg } from '@perennial/messages/message';
import { directSite } from '../../probe/site.ts';
import { askAgent } from '../agent/target.ts';
import { OrderRefused, SiteUnavailable } from '../errors.ts';
import type { ProbedSite } from '../health/site.ts';
import { runTool, type ToolSite } from './run.ts';

type Calling = { probed: ProbedSite; plan: ToolSite['plan']; signal: AbortSignal };

const databasesOf =
  (site: ProbedSite): ToolSite['databases'] =>
  async () => {
    if ((site.readOnlyConnection ?? site.connection) === undefined) return [];
    const { database, primaryDatabase, allow } = directSite(site, site.deps);
    const all = [await database(), ...(primaryDatabase ? [await primaryDatabase()] : [])];
    return all.map((one) => ({ ...one, allow }));
  };

export const callTool = async (
  { probed, plan, signal }: Calling,
  call: ToolCall,
): Promise<Partial<ToolResults>> => {
  const { agent, planHash, target } = probed;
  // An agent runs no script of the worker's, so the worker cannot keep a listing of rows there.
  const ownCall = agent && call.tool === 'tables' ? { ...call, listing: undefined } : call;
  const directly = () => runTool({ plan, planHash, target, databases: databasesOf(probed) }, ownCall, signal);
  // An agent reads its database only for a plan that says so.
  if (!agent || (call.tool === 'tables' && !plan.data)) return directly();
  const { results, refused, unavailable } = await askAgent(
    agent,
    { kind: 'tool', planHash, call },
    { signal },
  );
  if (refused !== undefined) throw new OrderRefused(refused);
  if (!results) throw new SiteUnavailable(unavailable ?? msg('site.agentUnexpected'));
  return call.tool === 'tables' && !results.tables ? directly() : results;
};

import type { Scope } from '@perennial/domain/scope/rules';
import type { AgentRepository } from './repository.ts';

/** False without an agent, and until its first message. */
export const runsOnWindows = async (
  { agents }: { agents: AgentRepository },
  { tenant }: Pick<Scope, 'tenant'>,
  id: string | undefined,
): Promise<boolean> => id !== undefined && (await agents.find(tenant, id))?.agent.platform === 'win32';

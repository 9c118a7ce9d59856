/** The agent of a site nobody reaches from outside: registered, and kept running there as a service manager would. */

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Supervised, supervise } from '@perennial/devstack/process/supervised';
import { type AgentConfig, agentConfig } from '@perennial/domain/delivery/upgrade/agent/schema';
import type { Session } from '@perennial/legacy-erp/demo/http';
import { z } from 'zod';
import { environment } from '../env.ts';
import type { DemoPlace } from './sites.ts';

const main = fileURLToPath(new URL('../../../../deploy/site-agent/src/main.ts', import.meta.url));
const registered = z.looseObject({ config: agentConfig });

/** What else is needed at the site, its operator adds to the file: the address of the database stays there. */
export const runAgent = async (
  { call }: Session,
  id: string,
  folder: string,
  own: Partial<AgentConfig>,
): Promise<Supervised> => {
  const { config } = await call('POST', '/v1/agents', registered, { id, site: id, folder });
  return superviseAgent({ ...config, ...own });
};

export const superviseAgent = async (config: AgentConfig): Promise<Supervised> => {
  const { folder } = config;
  const file = join(folder, 'agent.json');
  await writeFile(file, JSON.stringify(config), { mode: 0o600 });
  return supervise(
    {
      name: 'agent',
      command: process.execPath,
      args: [main, file],
      cwd: folder,
      env: Object.fromEntries(
        Object.entries(environment).flatMap(([name, value]) => (value ? [[name, value]] : [])),
      ),
      log: join(folder, 'agent.log'),
      graceMs: 5_000,
      ready: async () => true,
      readyWithinMs: 10_000,
    },
    { detached: false, onSpawn: () => {} },
  );
};

export const startAgent = (
  session: Session,
  { id, site: { place, port, database } }: DemoPlace,
): Promise<Supervised> =>
  runAgent(session, id, place.at(), {
    env: { ERP_PORT: String(port) },
    secrets: { ERP_DATABASE_URL: database },
    facts: './erp facts',
  });

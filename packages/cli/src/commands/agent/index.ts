import type { AddCommands } from '@perennial/cli-kit/cli';
import { formatTime } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import type { Agent } from '@perennial/client/client';

const agentsTable = (agents: Agent[]): string =>
  table(
    agents.map(({ id, site, customer, seenAt, revokedAt }) => ({
      id,
      site,
      customer,
      lastSeen: formatTime(seenAt),
      revoked: formatTime(revokedAt),
    })),
  );

export const addAgents: AddCommands = (program, cli) => {
  const { intake } = cli;
  const agent = program.command('agent');

  agent
    .command('add')
    .requiredOption('--id <id>')
    .requiredOption('--site <id>')
    .option('--folder <path>')
    .option('--facts <script>')
    .option('--databases <host:port...>')
    .action((body) =>
      cli.print(intake.post('/v1/agents', { body }), ({ config }) => JSON.stringify(config, null, 2)),
    );

  agent.command('list').action(() => cli.printPage(intake.get('/v1/agents'), agentsTable));

  agent
    .command('revoke')
    .argument('<no>')
    .requiredOption('--reason <text>')
    .action((id, body) =>
      cli.print(intake.post('/v1/agents/{id}/revoke', { id, body }), (one) => agentsTable([one])),
    );
};

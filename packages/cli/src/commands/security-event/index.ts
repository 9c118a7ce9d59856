import type { AddCommands } from '@perennial/cli-kit/cli';
import { named } from '@perennial/cli-kit/language';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import type { SecurityEvent } from '@perennial/client/client';
import { securityKinds, securityStates } from '@perennial/domain/platform/security-event/rules';

const eventsTable = (events: SecurityEvent[]): string =>
  table(
    events.map(({ id, at, kind, count, actor, about, state, detail }) => ({
      id,
      time: formatTime(at),
      kind: named('securityEvent', kind),
      count,
      actor: actor.id,
      subject: about,
      state: named('securityState', state),
      details: Object.entries(detail)
        .map(([name, value]) => `${name}=${value}`)
        .join(' '),
    })),
  );

export const addSecurityEvents: AddCommands = (program, cli) => {
  const security = program.command('security');

  pagedCommand(security, 'list')
    .addOption(choice('--state <state>', securityStates))
    .addOption(choice('--kind <kind>', securityKinds))
    .action((query) => cli.printPage(cli.intake.get('/v1/security-events', { query }), eventsTable));

  security
    .command('review')
    .argument('<id>')
    .option('--reason <text>')
    .action(async (id, { reason }) => {
      const body = { reason: await requireReason(cli, reason) };
      await cli.print(cli.intake.post('/v1/security-events/{id}/review', { id, body }), (one) =>
        eventsTable([one]),
      );
    });
};

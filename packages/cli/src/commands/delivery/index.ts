import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { named, t } from '@perennial/cli-kit/language';
import { choice, pagedCommand, time } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { labelled } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';
import type { Delivery } from '@perennial/client/client';
import { noticeChannels } from '@perennial/domain/platform/notice/rules';

const deliveriesTable = (deliveries: Delivery[]): string =>
  wideTable(
    deliveries.map(({ id, event, recipient, channel, state, attempts, lastError }) => ({
      id,
      event: named('ticketEvent', event),
      recipient,
      channel: named('channel', channel),
      state: named('deliveryState', state),
      attempts,
      error: lastError,
    })),
  );

export const addDeliveries: AddCommands = (program, cli) => {
  const { notification } = cli;
  const delivery = program.command('delivery');

  pagedCommand(delivery, 'list')
    .addOption(choice('--state <state>', ['queued', 'sent', 'parked', 'held']))
    .option('--ticket <no>')
    .option('--webhook <id>')
    .action((query) => cli.printPage(notification.get('/v1/deliveries', { query }), deliveriesTable));

  delivery
    .command('replay')
    .argument('[id]')
    .option('--all')
    .option('--ticket <no>')
    .option('--webhook <id>')
    .addOption(choice('--channel <channel>', noticeChannels))
    .addOption(time('--since <when>', cli))
    .addOption(time('--until <when>', cli))
    .option('--reason <text>')
    .action(async (id, { all, reason, ...filter }) => {
      const isBulk = all === true || Object.keys(filter).length > 0;
      if (isBulk === (id !== undefined)) throw usage(t('ticket.replayTarget'));
      const body = { ...filter, reason: await requireReason(cli, reason) };
      if (id !== undefined)
        return cli.print(notification.post('/v1/deliveries/{id}/replay', { id, body }), ({ state }) =>
          labelled(id, named('deliveryState', state)),
        );
      await cli.print(notification.post('/v1/deliveries/replay', { body }), ({ replayed }) =>
        t('ticket.replayed', { replayed }),
      );
    });
};

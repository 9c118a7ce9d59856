import type { AddCommands } from '@perennial/cli-kit/cli';
import { t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';

export const addWithdrawal: AddCommands = (parent, cli) => {
  parent.command('list').action(() =>
    cli.printPage(cli.intake.get('/v1/ticket-imports'), (items) =>
      table(
        items.map(({ id, at, sources, tickets }) => ({
          id,
          time: formatTime(at),
          source: sources.join(', '),
          count: tickets,
        })),
        ['id'],
      ),
    ),
  );

  parent
    .command('withdraw')
    .argument('<id>')
    .option('--dry-run')
    .option('--reason <text>')
    .action(async (importId, options) => {
      const send = async (body: { dryRun?: true; reason?: string }) =>
        (await cli.intake.post('/v1/ticket-imports/withdraw', { body: { importId, ...body } })).body;
      const planned = await send({ dryRun: true });
      if (options.dryRun) return cli.printResult(planned, () => t('ticketImport.toWithdraw', planned));
      cli.note(t('ticketImport.toWithdraw', planned));
      const reason = await requireReason(cli, options.reason);
      const total = { deleted: 0, cancelled: 0, remaining: planned.remaining };
      while (total.remaining > 0) {
        const { deleted, cancelled, remaining } = await send({ reason });
        total.deleted += deleted;
        total.cancelled += cancelled;
        total.remaining = remaining;
      }
      cli.printResult(total, () => t('ticketImport.withdrawn', total));
    });
};

import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { formatTime } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { inboxMessages } from './messages.ts';
import { inboxViews, maxItems } from './rules.ts';

const snoozeRecord = async (
  cli: Cli,
  no: string,
  until = new Date(Date.now() + dayMs).toISOString(),
): Promise<void> => {
  const { body } = await cli.intake.get('/v1/inbox', { query: { limit: maxItems } });
  const items = body.items.filter((item) => item.no === no);
  if (items.length === 0) throw failure(inboxMessages(locale())('notListed', { no }));
  for (const { key } of items) await cli.intake.post('/v1/inbox/snooze', { body: { key, until } });
};

export const commands: AddCommands = (program, cli) => {
  program
    .command('inbox')
    .addOption(choice('--view <view>', inboxViews))
    .option('--customer <id>')
    .option('--owner <person>')
    .option('--limit <n>')
    .option('--snooze <no>')
    .option('--until <time>')
    .action(async ({ snooze, until, limit = 100, ...filter }) => {
      if (snooze) await snoozeRecord(cli, snooze, until);
      const t = inboxMessages(locale());
      await cli.print(
        cli.intake.get('/v1/inbox', { query: { ...filter, limit: Number(limit) } }),
        ({ items, total }) => {
          const rows = items.map(({ kindName: kind, no, title, action, dueOn, dueAt, owner, customer }) => ({
            kind,
            no,
            title,
            customer,
            action: t(`action.${action}`),
            due: dueOn ?? formatTime(dueAt),
            owner,
          }));
          return `${table(rows)}\n${t('shown', { count: items.length, total })}`;
        },
      );
    });
};

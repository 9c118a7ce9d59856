import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { integer, parsed } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { labelled, lines } from '@perennial/cli-kit/output/format';
import type { Retention, RetentionPreview } from '@perennial/client/client';
import { periodText, retentionMessages } from './messages.ts';
import { retentionKinds } from './rules.ts';

const daysOrOff = (text: string): number | 'off' => {
  if (text === 'off') return text;
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError(retentionMessages(locale())('cli.days'));
};

const periodOf = (given: number | 'off' | undefined): number | null | undefined =>
  given === 'off' ? null : given;

const sheet = ({ periods, hold }: Retention): string => {
  const r = retentionMessages(locale());
  return lines(
    ...retentionKinds.map((kind) => labelled(r(kind), periodText(r, kind, periods[kind]))),
    labelled(r('hold'), hold?.reason ?? r('hold.none')),
  );
};

const previewSheet = ({ items, onHold }: RetentionPreview): string => {
  const r = retentionMessages(locale());
  return lines(
    ...items.map(({ kind, ...count }) => labelled(r(kind), r('preview.count', count))),
    ...(onHold ? [r('hold.active')] : []),
  );
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const retention = program.command('retention');

  retention.command('show').action(() => cli.print(intake.get('/v1/retention'), sheet));

  retention
    .command('preview')
    .addOption(integer('--deliveries <days>'))
    .addOption(integer('--original-mails <days>'))
    .addOption(integer('--probe-results <days>'))
    .action((query) => cli.print(intake.get('/v1/retention/preview', { query }), previewSheet));

  retention
    .command('set')
    .addOption(parsed('--deliveries <days|off>', daysOrOff))
    .addOption(parsed('--original-mails <days|off>', daysOrOff))
    .addOption(parsed('--probe-results <days|off>', daysOrOff))
    .option('--reason <text>')
    .action(async (options) => {
      const body = {
        deliveries: periodOf(options.deliveries),
        originalMails: periodOf(options.originalMails),
        probeResults: periodOf(options.probeResults),
        reason: await requireReason(cli, options.reason),
      };
      await cli.print(intake.post('/v1/retention', { body }), sheet);
    });

  for (const step of ['hold', 'release'] as const)
    retention
      .command(step)
      .option('--reason <text>')
      .action(async ({ reason }) => {
        const body = { reason: await requireReason(cli, reason) };
        await cli.print(intake.post(`/v1/retention/${step}`, { body }), sheet);
      });
};

import type { AddCommands } from '@perennial/cli-kit/cli';
import { formatOf, reportFormats, reportSaved } from '@perennial/cli-kit/files/write';
import type { Got } from '@perennial/cli-kit/http/api';
import { download } from '@perennial/cli-kit/http/reporting';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import { recoveryTexts } from '../protection/messages.ts';
import { comparisonText } from './rules/comparison-text.ts';

const text = () => recoveryTexts(locale());
const seconds = (ms: number | undefined) =>
  ms !== undefined && text()('seconds', { s: String(Math.ceil(ms / 1_000)) });

const drillRow = ({ no, site, state, manual, result, openedAt }: Got<'/v1/drills'>['items'][number]) => ({
  no,
  site,
  state: manual ? text()('manual.marked', { text: text()(`state.${state}`) }) : text()(`state.${state}`),
  opened: formatTime(openedAt),
  rpo: seconds(result?.rpoMs),
  rto: seconds(result?.rtoMs),
});

const drillSheet = (drill: Got<'/v1/drills/{no}'>): string =>
  paragraphs(
    facts({
      ...drillRow(drill),
      target: `RPO ${seconds(drill.targets.rpo.ms)}, RTO ${seconds(drill.targets.rto.ms)}`,
      finding: drill.result?.findings.map((one) => text()(`finding.${one}`)).join(' '),
      approval: (drill.reportApproval ?? drill.approval)?.no,
      ticket: drill.ticket,
      details:
        drill.manual?.evidence ??
        (drill.result &&
          `${text()('drill.files')}: ${text()('drill.filesRestored', { n: drill.result.files ?? 0 })} · ${comparisonText(text(), drill.result, drill.unconfirmed)}`),
    }),
    drill.manual
      ? text()('manual.notice')
      : table(
          drill.steps.map(({ phase, name, outcome, tookMs, detail }) => ({
            name: name ?? text()(`phase.${phase}`),
            result: outcome && text()(`state.${outcome}`),
            elapsed: seconds(tookMs),
            details: detail,
          })),
        ),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const drill = program.command('drill');
  const command = (name: string) => drill.command(name).argument('<no>');
  drill
    .command('request')
    .argument('<site>')
    .option('--ticket <no>')
    .action((id, body) => cli.print(intake.post('/v1/sites/{id}/drills', { id, body }), drillSheet));
  drill
    .command('record')
    .argument('<site>')
    .addOption(choice('--outcome <outcome>', ['passed', 'failed'] as const).makeOptionMandatory())
    .requiredOption('--backup <name>')
    .requiredOption('--evidence <text>')
    .requiredOption('--started-at <time>')
    .requiredOption('--ended-at <time>')
    .option('--recovered-to <time>')
    .option('--ticket <no>')
    .action((id, body) => cli.print(intake.post('/v1/sites/{id}/manual-drills', { id, body }), drillSheet));
  drill
    .command('list')
    .option('--site <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/drills', { query: { ...query, limit: 200 } }), (items) =>
        table(items.map(drillRow)),
      ),
    );
  command('show').action((no) => cli.print(intake.get('/v1/drills/{no}', { no }), drillSheet));
  command('cancel')
    .option('--reason <text>')
    .action(async (no, { reason }) =>
      cli.print(
        intake.post('/v1/drills/{no}/cancel', { no, body: { reason: await requireReason(cli, reason) } }),
        drillSheet,
      ),
    );
  command('report')
    .addOption(choice('--format <format>', reportFormats))
    .option('--out <file>')
    .action(async (no, options) => {
      const format = formatOf(options, reportFormats);
      const file = options.out ?? `${no}-${locale()}.${format}`;
      await download(cli, `drill.${format}`, { no }, file);
      cli.printResult({ no, format, lang: locale(), file }, reportSaved);
    });
};

import { Argument } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { formatOf, reportFormats, reportSaved } from '@perennial/cli-kit/files/write';
import { download, query } from '@perennial/cli-kit/http/reporting';
import { locale, t } from '@perennial/cli-kit/language';
import { choice, periodCommand } from '@perennial/cli-kit/options/common';
import { metricIds } from '@perennial/domain/contracts/metrics/rules';
import { addOversight } from '../oversight/index.ts';
import { addCorrections } from './corrections.ts';
import { evidenceSheet, metricsSheet } from './metrics.ts';

const formats = [...reportFormats, 'xlsx', 'csv'] as const;

export const addReports: AddCommands = (program, cli) => {
  const report = program.command('report');

  periodCommand(report, 'quarterly', cli)
    .addOption(choice('--format <format>', formats))
    .option('--out <file>')
    .option('--seal')
    .option('--send')
    .action(async ({ contract, period, seal, send, ...options }) => {
      const format = formatOf(options, formats);
      const file = options.out ?? `${contract}-${period}-${locale()}.${format}`;
      if (send) await cli.intake.post('/v1/reports/quarterly/send', { body: { contract, period } });
      else if (seal) await cli.intake.post('/v1/reports/quarterly', { body: { contract, period } });
      await download(cli, `quarterly.${format}`, { contract, period }, file);
      cli.printResult({ contract, period, format, lang: locale(), file }, reportSaved);
      if (cli.flags.json) return;
      if (send) cli.note(t('report.sent'));
      else if (seal && !(await query(cli, 'reports.quarterly', { contract, period })).review)
        cli.note(t('report.notSent'));
    });

  periodCommand(report, 'figures', cli).action(async (input) => {
    const quarterly = await query(cli, 'reports.quarterly', input);
    const [previous] = cli.flags.json ? [] : await query(cli, 'reports.earlier', input);
    cli.printResult(quarterly, (result) => metricsSheet(result, previous));
  });

  periodCommand(report, 'evidence', cli)
    .addArgument(new Argument('<figure>').choices(metricIds))
    .action(async (figure, input) =>
      cli.printResult(await query(cli, 'reports.evidence', { ...input, figure }), (evidence) =>
        evidenceSheet(figure, evidence),
      ),
    );

  addOversight(report, cli);
  addCorrections(report, cli);
};

import type { AddCommands } from '@perennial/cli-kit/cli';
import { printExample } from '@perennial/cli-kit/files/example';
import { readDocument } from '@perennial/cli-kit/files/read';
import type { Got } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import { recoveryTexts } from '../protection/messages.ts';
import { reportLine } from './rules/report-line.ts';

const text = () => recoveryTexts(locale());
const siteRow = ({
  site,
  state,
  problems,
  staleRepositories = [],
  lastGoodAt,
  dueAt,
  ticket,
}: Got<'/v1/site-backups'>['items'][number]) => ({
  site,
  state: (problems.length > 0 ? problems : [state])
    .map((one) => text()(`backups.${one}`, { repositories: staleRepositories.join(', ') }))
    .join(', '),
  lastBackup: formatTime(lastGoodAt),
  due: formatTime(dueAt),
  ticket,
});

const reportHelp = (url: string): string => paragraphs(text()('backups.lineHow'), reportLine(url));

const backupSheet = (site: Got<'/v1/sites/{id}/backups'>): string =>
  paragraphs(
    facts({ ...siteRow(site), rpo: site.policy?.rpo, rto: site.policy?.rto, error: site.error }),
    table(
      site.backups.map(({ id, finishedAt, ok, detail }) => ({
        id,
        ended: formatTime(finishedAt),
        result: text()(ok ? 'backups.good' : 'backups.failed'),
        details: detail,
      })),
    ),
    site.reportUrl && reportHelp(site.reportUrl),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const policy = program.command('backup-policy');
  const command = (name: string) => policy.command(name).argument('<site>');
  policy.command('example').action(() => printExample(cli, 'backup-policy.yaml'));
  policy
    .command('list')
    .action(() => cli.printPage(intake.get('/v1/site-backups'), (items) => table(items.map(siteRow))));
  command('show').action((id) => cli.print(intake.get('/v1/sites/{id}/backups', { id }), backupSheet));
  command('set')
    .argument('<file>')
    .option('--reason <text>')
    .action(async (id, name, options) => {
      const file = await readDocument(cli, name);
      await cli.print(
        withReason(cli, options.reason, (reason) =>
          intake.put('/v1/sites/{id}/backup-policy', { id, file, reason }),
        ),
        backupSheet,
      );
    });
  command('new-url').action((id) =>
    cli.print(intake.post('/v1/sites/{id}/backup-policy/token', { id }), ({ reportUrl }) =>
      reportHelp(reportUrl),
    ),
  );
  command('report')
    .argument('<file>')
    .option('--exit-code <n>', '', Number)
    .action(async (id, name, query) =>
      cli.print(
        intake.post('/v1/sites/{id}/backups', { id, query, file: await readDocument(cli, name) }),
        (site) => facts(siteRow(site)),
      ),
    );
};

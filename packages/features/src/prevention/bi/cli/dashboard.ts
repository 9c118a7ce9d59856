import type { AddCommands } from '@perennial/cli-kit/cli';
import { readData } from '@perennial/cli-kit/files/data';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { download } from '@perennial/cli-kit/http/reporting';
import { choice, integer } from '@perennial/cli-kit/options/common';
import { formatTime, labelled, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Dashboard, MetricResults } from '@perennial/client/client';
import { chartTitle, figureNotes, valueText } from '../messages.ts';
import { templateIds } from '../rules/templates.ts';
import { cadences, metricOf, sharings } from '../rules.ts';
import { filterOption, words } from './shared.ts';

const rowOf = ({ no, name, site, period, sharing, delivery }: Dashboard) => ({
  no,
  name,
  site,
  period,
  state: words()(`sharing.${sharing}`),
  due: formatTime(delivery?.nextAt),
});
const sheet = (one: Dashboard): string =>
  lines(
    facts(rowOf(one)),
    ...(one.readers?.length ? [labelled(words()('readers'), one.readers.join(', '))] : []),
  );

const figuresTable = (charts: Dashboard['charts'], { figures }: MetricResults): string =>
  table(
    figures.map((figure, i) => ({
      name: chartTitle(words(), charts[i] ?? figure),
      value: valueText(words(), metricOf(figure.metric).unit, figure.value),
      details: figureNotes(words(), figure).join(' · '),
    })),
  );

export const addDashboards: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('dashboard');
  const numbered = (name: string) => parent.command(name).argument('<no>');
  const change = (no: string, body: BodyOf<'/v1/dashboards/{no}'>) =>
    cli.print(intake.post('/v1/dashboards/{no}', { no, body }), sheet);
  const chartsIn = (file: string | undefined) =>
    file === undefined ? undefined : readData<Dashboard['charts']>(cli, file);
  const viewOf = async (no: string, asked: string | undefined) => {
    const { name, site, period, filters, charts } = (await intake.get('/v1/dashboards/{no}', { no })).body;
    return { name, view: { site, period: asked ?? period, filters, charts } };
  };

  parent
    .command('list')
    .option('--site <id>')
    .option('--archived')
    .action((query) =>
      cli.printPage(intake.get('/v1/dashboards', { query }), (items) => table(items.map(rowOf))),
    );
  numbered('show')
    .option('--period <period>')
    .action(async (no, { period }) => {
      const { name, view } = await viewOf(no, period);
      await cli.print(intake.post('/v1/bi/query', { body: view }), (results) =>
        paragraphs(
          facts({ no, name, site: view.site, period: `${results.from} – ${results.to}` }),
          figuresTable(view.charts, results),
        ),
      );
    });
  parent
    .command('add')
    .argument('<name>')
    .requiredOption('--site <id>')
    .addOption(choice('--template <template>', templateIds))
    .option('--charts <file>')
    .option('--period <period>')
    .addOption(filterOption())
    .addOption(choice('--sharing <with>', sharings))
    .action(async (name, { charts, filter: filters, ...given }) =>
      cli.print(
        intake.post('/v1/dashboards', { body: { name, filters, ...given, charts: await chartsIn(charts) } }),
        sheet,
      ),
    );
  numbered('update')
    .option('--name <name>')
    .option('--charts <file>')
    .option('--period <period>')
    .addOption(filterOption())
    .addOption(choice('--sharing <with>', sharings))
    .option('--readers <person...>')
    .option('--no-readers')
    .action(async (no, { charts, filter: filters, readers, ...given }) =>
      change(no, {
        ...given,
        filters,
        readers: readers === false ? [] : readers,
        charts: await chartsIn(charts),
      }),
    );
  numbered('schedule')
    .addOption(choice('--every <interval>', cadences).makeOptionMandatory())
    .addOption(integer('--day <n>'))
    .addOption(integer('--hour <n>'))
    .requiredOption('--to <person...>')
    .action((no, delivery) => change(no, { delivery }));
  numbered('unschedule').action((no) => change(no, { delivery: null }));
  numbered('send').action((no) =>
    cli.print(intake.post('/v1/dashboards/{no}/send', { no }), (report) =>
      facts({ no: report.no, recipient: report.to.join(', ') }),
    ),
  );
  numbered('export')
    .addOption(choice('--format <format>', ['pdf', 'xlsx', 'html', 'json']).default('pdf'))
    .option('--period <period>')
    .option('--out <file>')
    .action(async (no, { format, period, out }) => {
      const { name, view } = await viewOf(no, period);
      const report = await intake.post('/v1/dashboard-reports', { body: { name, ...view } });
      await download(cli, `dashboard.${format}`, { no: report.body.no }, out ?? `${no}.${format}`);
    });
  numbered('archive').action((no) => change(no, { archived: true }));
  numbered('restore').action((no) => change(no, { archived: false }));
};

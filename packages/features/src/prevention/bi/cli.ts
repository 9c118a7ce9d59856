import type { Command } from '@commander-js/extra-typings';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { printExample } from '@perennial/cli-kit/files/example';
import { readUpload } from '@perennial/cli-kit/files/read';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { MetricMapping } from '@perennial/client/client';
import { addDashboards } from './cli/dashboard.ts';
import { filterOption, saveCsv, words } from './cli/shared.ts';
import { chartTitle, sumText, valueText } from './messages.ts';
import { erpMetricIds, groupings, metricOf } from './rules.ts';

const mappingSheet = ({ id, version, file, trial }: MetricMapping): string =>
  paragraphs(
    facts({ id, version, product: file.product, site: trial?.site ?? words()('untried') }),
    table(
      (trial?.metrics ?? []).map(({ metric, state, value, skipped, tookMs }) => ({
        id: metric,
        value: valueText(words(), metricOf(metric).unit, value),
        state: words()(`state.${state}`),
        details: [`${tookMs} ms`, ...(skipped > 0 ? [words()('skipped', { n: skipped })] : [])].join(' · '),
      })),
    ),
  );

const addMappings = (parent: Command, cli: Cli): void => {
  const { intake } = cli;
  const rowOf = ({ id, version, file, savedAt }: Omit<MetricMapping, 'trial'>) => ({
    id,
    version,
    product: file.product,
    opened: formatTime(savedAt),
  });
  parent.command('example').action(() => printExample(cli, 'metric-mapping.yaml'));
  parent
    .command('list')
    .action(() =>
      cli.printPage(intake.get('/v1/metric-mappings', { query: { limit: 200 } }), (items) =>
        table(items.filter(({ retiredAt }) => !retiredAt).map(rowOf)),
      ),
    );
  parent
    .command('show')
    .argument('<id>')
    .action((id) => cli.print(intake.get('/v1/metric-mappings/{id}', { id }), mappingSheet));
  parent
    .command('versions')
    .argument('<id>')
    .action((id) =>
      cli.printPage(intake.get('/v1/metric-mappings/{id}/versions', { id }), (items) =>
        table(items.map(rowOf)),
      ),
    );
  parent
    .command('put')
    .argument('<id>')
    .argument('<file>')
    .option('--site <id>')
    .option('--dry-run')
    .option('--encoding <name>')
    .option('--reason <text>')
    .action(async (id, name, { reason: given, ...query }) => {
      const file = await readUpload(cli, name);
      await cli.print(
        withReason(cli, given, (reason) =>
          intake.put('/v1/metric-mappings/{id}', { id, file, query, reason }),
        ),
        mappingSheet,
      );
    });
  parent
    .command('try')
    .argument('<id>')
    .option('--site <id>')
    .action((id, body) => cli.print(intake.post('/v1/metric-mappings/{id}/try', { id, body }), mappingSheet));
  parent
    .command('retire')
    .argument('<id>')
    .option('--reason <text>')
    .action((id, options) =>
      cli.print(
        withReason(cli, options.reason, (reason) =>
          intake.delete('/v1/metric-mappings/{id}', { id, reason }),
        ),
        (one) => table([rowOf(one)]),
      ),
    );
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const bi = program.command('bi');
  bi.command('metrics').action(() =>
    cli.printPage(intake.get('/v1/metrics'), (items) => {
      const lang = locale() === 'en' ? 'en' : 'zh';
      return table(
        items.map(({ id, version, name, dimensions, formula }) => ({
          id,
          version,
          name: name[lang],
          group: dimensions.join(','),
          details: formula[lang],
        })),
      );
    }),
  );
  bi.command('results')
    .argument('<site>')
    .option('--metric <id...>')
    .addOption(choice('--by <grouping>', ['total', ...groupings]))
    .option('--period <period>')
    .addOption(filterOption())
    .option('--out <file>')
    .action((site, { metric, filter, out, ...given }) => {
      const query = { site, metric: metric?.join(), ...filter, ...given };
      if (out !== undefined) return saveCsv(cli, '/v1/bi/results', query, out);
      return cli.printPage(intake.get('/v1/bi/results', { query }), (items) =>
        table(
          items.map(({ metric, group, unit, value, state, numerator, denominator }) => ({
            name: chartTitle(words(), { metric, by: 'month' }),
            group,
            value: valueText(words(), unit, value),
            details:
              state === 'ok' ? `${sumText(numerator)} / ${sumText(denominator)}` : words()(`state.${state}`),
          })),
        ),
      );
    });
  bi.command('rows')
    .argument('<site>')
    .addOption(choice('--metric <id>', erpMetricIds).makeOptionMandatory())
    .option('--period <period>')
    .addOption(filterOption())
    .option('--out <file>')
    .action((site, { filter, out, ...given }) => {
      const query = { site, ...filter, ...given };
      if (out !== undefined) return saveCsv(cli, '/v1/bi/rows', query, out);
      return cli.print(intake.get('/v1/bi/rows', { query }), ({ state, columns, rows, truncated }) =>
        state === 'ok'
          ? paragraphs(
              [columns, ...rows].map((row) => row.join('\t')).join('\n'),
              truncated ? words()('rowsCut', { n: rows.length }) : '',
            )
          : words()(`state.${state}`),
      );
    });
  addMappings(bi.command('mapping'), cli);
  addDashboards(program, cli);
};

import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { allPages } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { integer, pagedCommand, parsed, time } from '@perennial/cli-kit/options/common';
import { joined, paragraphs } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import type { CapacitySummary } from '@perennial/client/client';
import { capacityMessages } from './messages.ts';
import { formatAmount } from './rules.ts';

const amount = (text: string): number => {
  const [, digits, prefix = ''] = /^(\d+(?:\.\d+)?) ?(?:([kmgt])b)?$/i.exec(text) ?? [];
  if (digits === undefined) throw new InvalidArgumentError(capacityMessages(locale())('cli.amount'));
  return Number(digits) * 1_000 ** ['', 'k', 'm', 'g', 't'].indexOf(prefix.toLowerCase());
};

const forecastsTable = (items: CapacitySummary[]): string => {
  const t = capacityMessages(locale());
  return table(
    items.map(
      ({
        site,
        resource,
        value,
        limit,
        state,
        expected,
        earliest,
        latest = '…',
        ticket,
        collectionError,
      }) => ({
        site,
        name: resource,
        used: value !== undefined && formatAmount(resource, value),
        limit: limit !== undefined && formatAmount(resource, limit),
        trend: joined(
          ' · ',
          expected
            ? `${t('note.reaches', { date: expected })} (${earliest} – ${latest})`
            : t(`note.${state}`),
          collectionError,
        ),
        ticket,
      }),
    ),
  );
};

export const commands: AddCommands = (program, cli) => {
  const parent = program.command('capacity');
  const ofResource = (name: string) => parent.command(name).argument('<site>').argument('<resource>');
  const one = (item: CapacitySummary): string => forecastsTable([item]);
  pagedCommand(parent, 'list')
    .option('--site <id>')
    .action((query) => cli.printPage(cli.intake.get('/v1/capacity-forecasts', { query }), forecastsTable));
  ofResource('show').action((site, resource) =>
    cli.print(cli.intake.get('/v1/capacity-forecasts/{id}', { id: `${site}.${resource}` }), (series) =>
      paragraphs(
        one(series),
        table(
          series.samples
            .slice(-14)
            .map(({ date, value }) => ({ date, value: formatAmount(resource, value) })),
        ),
      ),
    ),
  );
  ofResource('add')
    .addOption(parsed('--value <amount>', amount).makeOptionMandatory())
    .addOption(parsed('--max <amount>', amount))
    .addOption(time('--at <instant>', cli))
    .option('--replace')
    .action((id, resource, { value, max, at, replace }) =>
      cli.print(
        cli.intake.post('/v1/sites/{id}/capacity/{resource}/samples', {
          id,
          resource,
          body: { samples: [{ value, limit: max, at }], replace },
        }),
        one,
      ),
    );
  ofResource('set')
    .addOption(parsed('--max <amount>', amount))
    .addOption(integer('--lead-days <n>'))
    .option('--sql <query>')
    .option('--promql <query>')
    .option('--disk <path>')
    .option('--script <text>')
    .option('--reason <text>')
    .action(async (id, resource, { max, leadDays, sql, promql, disk, script, reason }) => {
      const all = await allPages((cursor) =>
        cli.intake.get('/v1/capacity-forecasts', { query: { site: id, cursor } }),
      );
      const known = all.find((series) => series.resource === resource);
      const old =
        known && (await cli.intake.get('/v1/capacity-forecasts/{id}', { id: known.id })).body.settings;
      const query = sql ?? promql;
      const otherwise = disk ? ({ how: 'disk', path: disk } as const) : old?.probe;
      const probe = script
        ? ({ how: 'command', script } as const)
        : query
          ? ({ how: sql ? 'sql' : 'promql', query } as const)
          : otherwise;
      const body = { limit: max ?? old?.limit, leadDays: leadDays ?? old?.leadDays, probe };
      await cli.print(
        cli.intake.put('/v1/sites/{id}/capacity/{resource}', { id, resource, body, reason }),
        one,
      );
    });
};

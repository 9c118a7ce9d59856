import type { Command } from '@commander-js/extra-typings';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { CliFailure, failure, usage } from '@perennial/cli-kit/failure';
import { printExample } from '@perennial/cli-kit/files/example';
import { readDocument } from '@perennial/cli-kit/files/read';
import { t } from '@perennial/cli-kit/language';
import { requireReason, withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, labelled, lines } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import {
  availabilityTable,
  intervalsSheet,
  monitorSheet,
  monitorsTable,
  savedTable,
  statusTable,
} from './cli/render.ts';

const path = '/v1/sites/{id}/monitors/{monitor}';

const spanText = ({ from, to }: Record<'from' | 'to', string>): string =>
  `${formatTime(from)} – ${formatTime(to)}`;

const rangeCommand = (parent: Command, name: string) =>
  parent.command(name).option('--period <period>').option('--from <time>').option('--to <time>');

const addTemplates = (monitor: Command, cli: Cli): void => {
  const { intake } = cli;
  const template = monitor.command('template');
  template.command('example').action(() => printExample(cli, 'monitors.yaml'));
  template.command('list').action(() =>
    cli.printPage(intake.get('/v1/monitor-templates'), (items) =>
      table(
        items.map(({ id, name, product, monitors, sites }) => ({
          id,
          name,
          product,
          count: monitors.length,
          sites: sites.join(', '),
        })),
      ),
    ),
  );
  template
    .command('put')
    .argument('<id>')
    .argument('<file>')
    .option('--reason <text>')
    .action(async (id, name, options) => {
      const file = await readDocument(cli, name);
      const saved = withReason(cli, options.reason, (reason) =>
        intake.put('/v1/monitor-templates/{id}', { id, file, reason }),
      );
      await cli.print(saved, () => t('monitor.templateSaved', { id }));
    });
  template
    .command('apply')
    .argument('<id>')
    .argument('[sites...]')
    .action(async (id, named) => {
      const known =
        named.length > 0
          ? undefined
          : (await intake.get('/v1/monitor-templates')).body.items.find((one) => one.id === id);
      const sites = known?.sites ?? named;
      if (sites.length === 0) throw usage(t('monitor.noSites', { id }));
      const items = [];
      const refused: string[] = [];
      for (const site of sites)
        try {
          const { body } = await intake.post('/v1/sites/{id}/monitors', { id: site, body: { template: id } });
          items.push(...body.items.map((one) => ({ site, ...one })));
        } catch (error) {
          // One site's refusal does not keep the template from the others.
          if (!(error instanceof CliFailure) || sites.length === 1) throw error;
          refused.push(labelled(site, error.message));
        }
      cli.printResult({ items }, (result) => savedTable(result.items));
      if (refused.length > 0) throw failure(lines(...refused));
    });
  template
    .command('remove')
    .argument('<id>')
    .option('--reason <text>')
    .action(async (id, { reason }) =>
      cli.print(
        intake.delete('/v1/monitor-templates/{id}', { id, reason: await requireReason(cli, reason) }),
        () => t('monitor.templateRemoved', { id }),
      ),
    );
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const monitor = program.command('monitor');
  const ofOne = (name: string) => monitor.command(name).argument('<site>').argument('<id>');
  monitor.command('status').action(() => cli.printPage(intake.get('/v1/status'), statusTable));
  monitor
    .command('list')
    .option('--site <id>')
    .action((query) => cli.printPage(intake.get('/v1/monitors', { query }), monitorsTable));
  ofOne('show').action((id, monitor) => cli.print(intake.get(path, { id, monitor }), monitorSheet));
  ofOne('put')
    .argument('<file>')
    .option('--reason <text>')
    .action(async (id, monitor, name, options) => {
      const file = await readDocument(cli, name);
      await cli.print(
        withReason(cli, options.reason, (reason) => intake.put(path, { id, monitor, file, reason })),
        (saved) => savedTable([{ site: id, ...saved }]),
      );
    });
  ofOne('remove')
    .option('--reason <text>')
    .action(async (id, monitor, { reason }) =>
      cli.print(intake.delete(path, { id, monitor, reason: await requireReason(cli, reason) }), (saved) =>
        savedTable([{ site: id, ...saved }]),
      ),
    );
  ofOne('new-url').action((id, monitor) =>
    cli.print(intake.post(`${path}/token`, { id, monitor }), (saved) => savedTable([{ site: id, ...saved }])),
  );
  monitor
    .command('maintenance')
    .argument('<site>')
    .requiredOption('--from <time>')
    .requiredOption('--to <time>')
    .option('--cancel')
    .action((id, { cancel, ...body }) =>
      cli.print(
        intake.post(cancel ? '/v1/sites/{id}/maintenance/cancel' : '/v1/sites/{id}/maintenance', {
          id,
          body,
        }),
        spanText,
      ),
    );
  ofOne('false-alarm')
    .option('--at <time>')
    .option('--reason <text>')
    .action(async (id, monitor, { at, reason }) => {
      const body = { at, reason: await requireReason(cli, reason) };
      await cli.print(intake.post(`${path}/false-alarm`, { id, monitor, body }), spanText);
    });
  rangeCommand(monitor, 'history')
    .argument('<site>')
    .argument('<id>')
    .action((id, monitor, query) =>
      cli.print(intake.get(`${path}/history`, { id, monitor, query }), intervalsSheet),
    );
  rangeCommand(monitor, 'availability')
    .argument('[site]')
    .action((id, query) =>
      id === undefined
        ? cli.printPage(intake.get('/v1/availability', { query }), availabilityTable)
        : cli.print(intake.get('/v1/sites/{id}/availability', { id, query }), intervalsSheet),
    );
  monitor
    .command('request-signature')
    .argument('<site>')
    .action((id) =>
      cli.print(intake.post('/v1/sites/{id}/check-sets', { id }), ({ no, version, approval, hash }) =>
        table([{ no, version, approval: approval?.no, details: hash }]),
      ),
    );
  addTemplates(monitor, cli);
};

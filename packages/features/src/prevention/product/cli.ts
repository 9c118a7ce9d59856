import type { AddCommands } from '@perennial/cli-kit/cli';
import { printExample } from '@perennial/cli-kit/files/example';
import { readUpload } from '@perennial/cli-kit/files/read';
import { t } from '@perennial/cli-kit/language';
import { integer } from '@perennial/cli-kit/options/common';
import { withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { AppliedProduct, ProductSummary } from '@perennial/client/client';
import { savedTable } from '../monitor/cli/render.ts';

const rowOf = ({ id, name, version, savedAt, savedBy, sites }: ProductSummary) => ({
  id,
  name,
  version,
  time: formatTime(savedAt),
  author: savedBy,
  sites: sites.join(', '),
});

const appliedSheet = ({ id, version, change, dryRun, sites, monitors, warnings }: AppliedProduct): string =>
  paragraphs(
    t('product.applied', { id, version, change: dryRun ? 'dryRun' : change }),
    monitors.length > 0 && savedTable(monitors),
    lines(...warnings.map(({ message }) => message)),
    !dryRun &&
      (sites[0] === undefined ? t('product.noSites', { id }) : t('product.next', { site: sites[0] })),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const product = program.command('product');
  product.command('example').action(() => printExample(cli, 'product.yaml'));
  product
    .command('apply')
    .argument('<file>')
    .option('--dry-run')
    .option('--encoding <name>')
    .option('--reason <text>')
    .action(async (name, { reason: given, ...query }) => {
      const file = await readUpload(cli, name);
      await cli.print(
        withReason(cli, given, (reason) => intake.post('/v1/products', { file, query, reason })),
        appliedSheet,
      );
    });
  product
    .command('list')
    .action(() => cli.printPage(intake.get('/v1/products'), (items) => table(items.map(rowOf))));
  product
    .command('show')
    .argument('<id>')
    .addOption(integer('--file-version <n>'))
    .option('--source')
    .action(async (id, { fileVersion, source }) => {
      const reply = await intake.get('/v1/products/{id}', { id, query: { version: fileVersion } });
      if (!source || cli.flags.json) await cli.print(reply, (found) => facts(rowOf(found)));
      // Not through `print`, which may wrap long lines.
      if (!cli.flags.json) cli.out(source ? reply.body.text : `\n${reply.body.text}`);
    });
};

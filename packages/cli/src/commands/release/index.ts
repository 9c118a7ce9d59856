import type { AddCommands } from '@perennial/cli-kit/cli';
import { attach } from '@perennial/cli-kit/files/attach';
import { printExample } from '@perennial/cli-kit/files/example';
import { readDocument } from '@perennial/cli-kit/files/read';
import { parsed } from '@perennial/cli-kit/options/common';
import { unchecked } from '@perennial/cli-kit/options/parse';
import { requireReason, withReason } from '@perennial/cli-kit/options/reason';
import { lines } from '@perennial/cli-kit/output/format';
import type { ArtefactUpload, Release } from '@perennial/client/client';
import { compatibilityTable, releaseSheet, releasesTable } from './render.ts';
import { uploadArtefact } from './upload.ts';

export const addReleases: AddCommands = (program, cli) => {
  const { intake } = cli;
  const release = program.command('release');
  const command = (name: string) => release.command(name).argument('<release>');

  release.command('example').action(() => printExample(cli, 'release.yaml'));

  release
    .command('add')
    .argument('<file>')
    .option('--sbom <file>')
    .option('--reason <text>')
    .action(async (name, options) => {
      const file = await readDocument(cli, name);
      const sbom = options.sbom === undefined ? undefined : (await attach(cli, options.sbom)).body.sha256;
      const reply = withReason(cli, options.reason, (reason) =>
        intake.post('/v1/releases', { file, query: { sbom }, reason }),
      );
      await cli.print(reply, (one) => releasesTable([one]));
    });

  release
    .command('list')
    .option('--product <id>')
    .addOption(parsed('--kind <kind>', unchecked<Release['kind']>))
    .addOption(parsed('--state <state>', unchecked<Release['state']>))
    .action((query) => cli.printPage(intake.get('/v1/releases', { query }), releasesTable));

  command('show').action((id) => cli.print(intake.get('/v1/releases/{id}', { id }), releaseSheet));

  command('upload')
    .argument('<files...>')
    .action(async (id, files) => {
      const items: ArtefactUpload[] = [];
      for (const file of files) items.push(await uploadArtefact(cli, id, file));
      cli.printResult({ items }, () => lines(...items.map(({ name, sha256 }) => `${sha256}  ${name}`)));
    });

  command('check')
    .option('--site <id>')
    .action((id, query) =>
      cli.printPage(intake.get('/v1/releases/{id}/compatibility', { id, query }), compatibilityTable),
    );

  command('withdraw')
    .option('--reason <text>')
    .action(async (id, { reason }) => {
      const body = { reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/releases/{id}/withdraw', { id, body }), (one) => releasesTable([one]));
    });
};

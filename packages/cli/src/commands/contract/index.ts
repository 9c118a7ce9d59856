import type { AddCommands } from '@perennial/cli-kit/cli';
import { printExample } from '@perennial/cli-kit/files/example';
import { importCommand, invalidFile, localFaults, readUpload } from '@perennial/cli-kit/files/read';
import { t } from '@perennial/cli-kit/language';
import { integer, parsed } from '@perennial/cli-kit/options/common';
import { dateOrInstant } from '@perennial/cli-kit/options/parse';
import { withReason } from '@perennial/cli-kit/options/reason';
import { labelled, paragraphs } from '@perennial/cli-kit/output/format';
import { addEntitlements } from '../entitlement/index.ts';
import { impactSheet } from '../run/render.ts';
import { awaitRun } from '../run/wait.ts';
import { addContractDiff } from './diff.ts';
import { addOpening } from './opening.ts';
import { appliedSheet, concessionsTable, contractsTable, versionsTable, warningsText } from './render.ts';
import { calendarsIn, contractSheet } from './sheet.ts';
import { addServiceTerms } from './terms.ts';

export const addContracts: AddCommands = (program, cli) => {
  const { intake } = cli;
  const contract = program.command('contract');
  const command = (name: string) => contract.command(name).argument('<id>');

  // Offline, so the file is not checked against master data and calendars.
  importCommand(contract, 'validate')
    .argument('<file>')
    .action(async (file, options) => {
      const { checkFile } = await import('./check-file.ts');
      const checked = checkFile(await readUpload(cli, file), options);
      if ('errors' in checked) throw invalidFile(cli, file, await localFaults(cli, checked.errors));
      const terms = checked.contract;
      const { contractWarnings } = await import('@perennial/domain/contracts/contract/warnings');
      const warnings = await localFaults(cli, contractWarnings(terms));
      cli.printResult(
        {
          file,
          valid: true,
          calendars: calendarsIn(terms),
          contract: terms,
          ...(warnings.length > 0 && { warnings }),
        },
        () => paragraphs(contractSheet(terms), warningsText(warnings), labelled(file, t('plan.valid'))),
      );
    });

  importCommand(contract, 'apply')
    .argument('<file>')
    .addOption(parsed('--effective-from <when>', (text) => dateOrInstant(text, cli.now())))
    .option('--dry-run')
    .option('--agreed')
    .option('--reason <text>')
    .action(async (name, { reason: given, ...query }) => {
      const file = await readUpload(cli, name);
      const reply = await withReason(cli, given, (reason) =>
        intake.post('/v1/contracts', { file, query, reason }),
      );
      await cli.print(reply, (result) =>
        paragraphs(appliedSheet(result, query.dryRun), warningsText(result.warnings)),
      );
      const problem = await awaitRun(cli, reply.body.run);
      if (problem) throw problem;
    });

  contract.command('list').action(() => {
    // People want the terms that apply. Scripts get the newest version, whose number `basedOn` needs.
    const query = cli.flags.json ? {} : { today: 'true' };
    return cli.printPage(intake.get('/v1/contracts', { query }), contractsTable);
  });

  command('show')
    .addOption(integer('--version <n>'))
    .action((id, query) => cli.print(intake.get('/v1/contracts/{id}', { id, query }), contractSheet));

  command('versions').action((id) =>
    cli.printPage(intake.get('/v1/contracts/{id}/versions', { id }), versionsTable),
  );

  command('concessions').action((id) =>
    cli.printPage(intake.get('/v1/contracts/{id}/concessions', { id }), concessionsTable),
  );
  addContractDiff(contract, cli);

  command('impact').action((id) => cli.print(intake.get('/v1/contracts/{id}/impact', { id }), impactSheet));

  addEntitlements(contract, cli);
  addOpening(contract, cli);
  addServiceTerms(contract, cli);

  contract.command('example').action(async () => {
    const { inForceAt } = await import('./example.ts');
    await printExample(cli, 'annual-contract.yaml', (text) => inForceAt(text, Date.now()));
  });
};

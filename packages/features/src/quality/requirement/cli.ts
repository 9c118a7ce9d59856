import { basename } from 'node:path';
import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { CliFailure, failure } from '@perennial/cli-kit/failure';
import { documentTypes, readBytes, readUpload, tableTypes } from '@perennial/cli-kit/files/read';
import { writeOut } from '@perennial/cli-kit/files/write';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { faultsIn } from '@perennial/cli-kit/http/problem';
import { locale } from '@perennial/cli-kit/language';
import { choice, parsed } from '@perennial/cli-kit/options/common';
import { yesNo } from '@perennial/cli-kit/options/parse';
import { requireReason, withReason } from '@perennial/cli-kit/options/reason';
import type { Requirement } from '@perennial/client/client';
import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import { requirementRisks } from '@perennial/domain/quality/requirement/rules';
import { evidenceSheet, listSheet, requirementSheet, savedSheet, words } from './cli/render.ts';
import { requirementTemplate } from './sheet/template.ts';

const find = async (
  cli: Cli,
  key: string,
  product: string,
  customer: string | undefined,
): Promise<Requirement> => {
  const { body } = await cli.intake.get('/v1/requirements', { query: { product, customer, retired: true } });
  const all = body.items.filter((one) => one.key.toLowerCase() === key.toLowerCase());
  const found = all.length === 1 ? all[0] : all.find((one) => one.customer === customer);
  if (!found) throw failure(words()(all.length === 0 ? 'noSuchKey' : 'ambiguousKey', { key, product }));
  return found;
};

/** A refused file does not stop the others. Returns the errors. */
const uploadAll = async (cli: Cli, id: string, names: string[]): Promise<string[]> => {
  const errors: string[] = [];
  for (const name of names) {
    const file = { name, type: 'application/xml', bytes: await readBytes(cli, name) };
    try {
      await cli.intake.post('/v1/releases/{id}/junit', { id, file, query: { name: basename(name) } });
    } catch (error) {
      if (!(error instanceof CliFailure) || faultsIn(error).length === 0) throw error;
      errors.push(...error.lines);
    }
  }
  return errors;
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const requirement = program.command('requirement');
  const ofProduct = (name: string) => requirement.command(name).requiredOption('--product <id>');
  const ofKey = (name: string) => ofProduct(name).argument('<key>').option('--customer <id>');

  requirement
    .command('list')
    .option('--product <id>')
    .option('--customer <id>')
    .option('--retired')
    .action((query) => cli.print(intake.get('/v1/requirements', { query }), listSheet));

  ofKey('show').action(async (key, { product, customer }) =>
    cli.printResult(await find(cli, key, product, customer), requirementSheet),
  );

  ofKey('add')
    .requiredOption('--title <text>')
    .requiredOption('--module <id>')
    .addOption(choice('--risk <risk>', requirementRisks).makeOptionMandatory())
    .option('--regulation <id>')
    .option('--steps <text>')
    .option('--expected <text>')
    .addOption(choice('--role <role>', performerRoles))
    .addOption(parsed('--writes <yes|no>', yesNo))
    .option('--case <name>')
    .action((key, { title, steps, expected: result, role, writes, case: name, ...fields }) => {
      const expected = result ? { en: result } : undefined;
      const tests: BodyOf<'/v1/requirements'>['tests'] = [];
      if (steps || (expected && !name))
        tests.push({ kind: 'manual', instruction: { en: steps ?? title }, expected, role, writes });
      if (name) tests.push({ kind: 'junit', case: name, expected });
      const body = { key, title: { en: title }, ...fields, tests };
      return cli.print(intake.post('/v1/requirements', { body }), savedSheet);
    });

  ofKey('edit')
    .option('--title <text>')
    .option('--module <id>')
    .addOption(choice('--risk <risk>', requirementRisks))
    .option('--regulation <id>')
    .option('--remove-test <id>')
    .option('--reason <text>')
    .action(async (key, { product, customer, title, reason, ...fields }) => {
      const { id } = await find(cli, key, product, customer);
      const body = {
        ...fields,
        title: title ? { en: title } : undefined,
        reason: await requireReason(cli, reason),
      };
      await cli.print(intake.post('/v1/requirements/{id}/edit', { id, body }), savedSheet);
    });

  for (const action of ['retire', 'reopen'] as const)
    ofKey(action)
      .option('--reason <text>')
      .action(async (key, { product, customer, reason }) => {
        const { id } = await find(cli, key, product, customer);
        const body = { reason: await requireReason(cli, reason) };
        await cli.print(intake.post(`/v1/requirements/{id}/${action}`, { id, body }), requirementSheet);
      });

  requirement
    .command('template')
    .option('--out <file>')
    .action(({ out }) =>
      out ? writeOut(cli, out, requirementTemplate(locale())) : cli.out(requirementTemplate(locale())),
    );

  requirement
    .command('import')
    .argument('<file>')
    .option('--product <id>')
    .option('--customer <id>')
    .option('--regulation <id>')
    .option('--dry-run')
    .option('--sheet <name>')
    .option('--encoding <name>')
    .option('--reason <text>')
    .action(async (name, { reason: given, ...query }) => {
      const file = await readUpload(cli, name, { ...tableTypes, ...documentTypes });
      await cli.print(
        withReason(cli, given, (reason) => intake.post('/v1/requirements/import', { file, query, reason })),
        savedSheet,
      );
    });

  ofProduct('starters')
    .option('--dry-run')
    .action((body) => cli.print(intake.post('/v1/requirements/adopt', { body }), savedSheet));

  ofProduct('intended-use')
    .argument('<text>')
    .option('--en <text>')
    .option('--reason <text>')
    .action((zh, { product, en, reason: given }) =>
      cli.print(
        withReason(cli, given, (reason) =>
          intake.put('/v1/intended-uses', { body: { product, text: zh ? { zh, en } : null, reason } }),
        ),
        savedSheet,
      ),
    );

  requirement
    .command('junit')
    .argument('<release>')
    .argument('[files...]')
    .action(async (id, files) => {
      const errors = await uploadAll(cli, id, files);
      await cli.print(intake.get('/v1/releases/{id}/junit', { id }), evidenceSheet);
      if (errors.length > 0) throw failure(errors.join('\n'));
    });
};

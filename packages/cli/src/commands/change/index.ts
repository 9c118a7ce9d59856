import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { t } from '@perennial/cli-kit/language';
import { type BodyOptions, bodyOptions, keysOf, required } from '@perennial/cli-kit/options/body';
import { pagedCommand, parsed } from '@perennial/cli-kit/options/common';
import { barSeparated, checkResult, unchecked } from '@perennial/cli-kit/options/parse';
import type { Change } from '@perennial/client/client';
import { changeKinds, riskClasses, rollbackResults } from '@perennial/domain/delivery/change/rules';
import type { PostedChangeStep } from '@perennial/domain/delivery/change/schema';
import { noticesTable } from '../change-notice/index.ts';
import { changeSheet, changesTable } from './render.ts';

const evidence = (text: string) => {
  const [what, result, hashes = '', ...rest] = barSeparated(text);
  if (what && result && rest.length === 0)
    return { what, result, attachments: hashes.split(/\s+/).filter(Boolean) };
  throw new InvalidArgumentError(t('change.evidenceFormat'));
};

const reason = required('--reason <text>');

const origin = {
  'evidence': { flags: '--evidence <what>', repeat: true, parse: evidence },
  'source.type': '--from-type <type>',
  'source.id': '--from <no>',
};

const openOptions: BodyOptions<BodyOf<'/v1/changes'>> = {
  kind: required('--kind <kind>', { choices: changeKinds.filter((kind) => kind !== 'upgrade') }),
  risk: required('--risk <class>', { choices: riskClasses }),
  title: required('--title <text>'),
  reason,
  sites: required('--site <id>', { repeat: true }),
  modules: { flags: '--module <id>', repeat: true },
  items: { flags: '--item <id>', repeat: true },
  impact: required('--impact <text>'),
  rollbackPlan: required('--rollback-plan <text>'),
  repeatable: '--repeatable',
  ...origin,
};

/** A missing step is a compile error. */
const steps: { [Name in PostedChangeStep]: BodyOptions<BodyOf<`/v1/changes/{no}/${Name}`>> } = {
  approve: {},
  execute: {},
  verify: { checks: required('--check <result>', { repeat: true, parse: checkResult }) },
  rollback: { result: required('--result <result>', { choices: rollbackResults }), reason },
  close: {},
  repeat: { reason, sites: { flags: '--site <id>', repeat: true }, ...origin },
  withdraw: { reason },
  assess: {
    result: required('--result <result>', { choices: ['effective', 'not-effective'] }),
    note: required('--note <text>'),
  },
};

export const addChanges: AddCommands = (program, cli) => {
  const { intake } = cli;
  const change = program.command('change');
  const command = (name: string) => change.command(name).argument('<no>');

  const open = change.command('open');
  const opening = bodyOptions(open, cli, openOptions);
  open.action(() => cli.print(intake.post('/v1/changes', { body: opening() }), changeSheet));

  pagedCommand(change, 'list')
    .addOption(parsed('--state <state>', unchecked<Change['state']>))
    .addOption(parsed('--kind <kind>', unchecked<Change['kind']>))
    .option('--customer <id>')
    .option('--model <no>')
    .action((query) => cli.printPage(intake.get('/v1/changes', { query }), changesTable));

  command('show').action((no) => cli.print(intake.get('/v1/changes/{no}', { no }), changeSheet));

  command('announce').action((no) =>
    cli.printPage(intake.post('/v1/changes/{no}/announce', { no, body: {} }), noticesTable),
  );

  for (const name of keysOf(steps)) {
    const path = `/v1/changes/{no}/${name}` as const;
    const step = command(name);
    const body = bodyOptions<BodyOf<typeof path>>(step, cli, steps[name]);
    step.action((no) => cli.print(intake.post(path, { no, body: body() }), changeSheet));
  }
};

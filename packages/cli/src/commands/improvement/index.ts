import type { Improvement } from '@perennial/client/client';
import { improvementStates } from '@perennial/domain/improvement/rules';
import type { AddCommands } from '../../cli.ts';
import { named, t } from '../../language.ts';
import { choice } from '../../options/common.ts';
import { table } from '../../output/table.ts';

const actionsTable = (actions: Improvement[]): string =>
  table(
    actions.map(({ no, dueOn, state, overdue, owner, what }) => ({
      no,
      due: dueOn,
      state: overdue ? t('report.overdue') : named('improvementState', state),
      owner,
      description: what,
    })),
  );

export const addImprovements: AddCommands = (program, cli) => {
  const { intake } = cli;
  const improvement = program.command('improvement');

  improvement
    .command('add')
    .requiredOption('--contract <id>')
    .requiredOption('--what <text>')
    .option('--because <text>')
    .requiredOption('--owner <person>')
    .requiredOption('--due <date>')
    .action(({ due: dueOn, ...body }) =>
      cli.print(intake.post('/v1/improvements', { body: { ...body, dueOn } }), (one) => actionsTable([one])),
    );

  improvement
    .command('list')
    .option('--contract <id>')
    .addOption(choice('--state <state>', improvementStates))
    .action((query) => cli.printPage(intake.get('/v1/improvements', { query }), actionsTable));

  improvement
    .command('update')
    .argument('<no>')
    .addOption(choice('--state <state>', improvementStates))
    .option('--owner <person>')
    .option('--due <date>')
    .requiredOption('--reason <text>')
    .action((no, { due: dueOn, ...body }) =>
      cli.print(intake.post('/v1/improvements/{no}', { no, body: { ...body, dueOn } }), (one) =>
        actionsTable([one]),
      ),
    );
};

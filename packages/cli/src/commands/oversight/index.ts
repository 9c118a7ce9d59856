/** QA review of sampled tickets. */
import { markKinds, verdicts } from '@perennial/domain/oversight/rules';
import { label } from '@perennial/messages/labels';
import type { AddCommands } from '../../cli.ts';
import { type Queried, query } from '../../http/reporting.ts';
import { locale, t } from '../../language.ts';
import { choice, periodCommand } from '../../options/common.ts';
import { joined } from '../../output/format.ts';
import { table } from '../../output/table.ts';

const sampleTable = ({ tickets }: Queried<'reports.oversight'>): string =>
  table(
    tickets.map(({ ticket, marks, review }) => ({
      ticket,
      sampledFor: joined(
        ', ',
        ...markKinds.map(
          (kind) => marks.some((mark) => mark.kind === kind) && label(locale(), 'reviewTrigger', kind),
        ),
      ),
      result: review ? label(locale(), 'reviewVerdict', review.verdict) : t('report.awaitingReview'),
      reviewer: review?.by,
    })),
  ) || t('output.empty');

export const addOversight: AddCommands = (report, cli) => {
  periodCommand(report, 'oversight').action(async (input) =>
    cli.printResult(await query(cli, 'reports.oversight', input), sampleTable),
  );

  periodCommand(report, 'review')
    .argument('<ticket>')
    .addOption(choice('--verdict <verdict>', verdicts).makeOptionMandatory())
    .requiredOption('--note <text>')
    .action((ticket, options) =>
      cli.print(
        cli.intake.post('/v1/oversight', { body: { ...options, ticket } }),
        ({ verdict }) => `${ticket} ${label(locale(), 'reviewVerdict', verdict)}`,
      ),
    );
};

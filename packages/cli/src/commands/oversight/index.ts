/** QA review of sampled tickets. */

import type { AddCommands } from '@perennial/cli-kit/cli';
import { type Queried, query } from '@perennial/cli-kit/http/reporting';
import { locale, t } from '@perennial/cli-kit/language';
import { choice, periodCommand } from '@perennial/cli-kit/options/common';
import { joined } from '@perennial/cli-kit/output/format';
import { table } from '@perennial/cli-kit/output/table';
import { markKinds, verdicts } from '@perennial/domain/platform/oversight/rules';
import { label } from '@perennial/messages/labels';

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
  periodCommand(report, 'oversight', cli).action(async (input) =>
    cli.printResult(await query(cli, 'reports.oversight', input), sampleTable),
  );

  periodCommand(report, 'review', cli)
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

import type { AddCommands } from '@perennial/cli-kit/cli';
import { readDocument } from '@perennial/cli-kit/files/read';
import type { Got } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { withReason } from '@perennial/cli-kit/options/reason';
import { formatTime, joined, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { checkNameOf, securityTexts } from '../protection/messages.ts';

const text = () => securityTexts(locale());

const reviewRow = ({ no, site, state, failed, openedAt }: Got<'/v1/security-reviews'>['items'][number]) => ({
  no,
  site,
  state: text()(`state.${state}`),
  failed,
  opened: formatTime(openedAt),
});

const reviewSheet = (review: Got<'/v1/security-reviews/{no}'>): string =>
  paragraphs(
    facts({
      ...reviewRow(review),
      approval: review.approval,
      ticket: joined(', ', review.findingsTicket, review.revocationTicket),
    }),
    table(
      review.checks.map((check) => ({
        check: checkNameOf(text(), check),
        result: text()(`outcome.${check.outcome}`),
        details: joined(
          '; ',
          ...check.findings.map(({ subject, detail }) => joined(': ', subject, detail)),
          check.unknown,
        ),
      })),
    ),
    table(
      review.accounts.map(({ name, detail, flags, decision }) => ({
        name,
        details: detail,
        finding: flags.join(', '),
        action: decision && text()(`decision.${decision}`),
      })),
    ),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const review = program.command('security-review');
  review
    .command('configure')
    .argument('<site>')
    .argument('[file]')
    .option('--reason <text>')
    .action(async (id, name, options) => {
      const content = name === undefined ? { body: {} } : { file: await readDocument(cli, name) };
      const reply = withReason(cli, options.reason, (reason) =>
        intake.put('/v1/sites/{id}/security-policy', { id, ...content, reason }),
      );
      await cli.print(reply, ({ site, reviewDueAt }) => facts({ site, due: formatTime(reviewDueAt) }));
    });
  review
    .command('start')
    .argument('<site>')
    .action((id) => cli.print(intake.post('/v1/sites/{id}/security-reviews', { id }), reviewSheet));
  review
    .command('list')
    .option('--site <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/security-reviews', { query: { ...query, limit: 200 } }), (items) =>
        table(items.map(reviewRow)),
      ),
    );
  review
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(intake.get('/v1/security-reviews/{no}', { no }), reviewSheet));
  for (const decision of ['confirm', 'revoke'] as const)
    review
      .command(decision)
      .argument('<no>')
      .argument('<accounts...>')
      .action((no, accounts) => {
        const body = { decisions: accounts.map((account) => ({ account, decision })) };
        return cli.print(intake.post('/v1/security-reviews/{no}/decisions', { no, body }), reviewSheet);
      });
  review
    .command('incident')
    .argument('<site>')
    .requiredOption('--title <text>')
    .requiredOption('--description <text>')
    .requiredOption('--detected-at <time>')
    .addOption(choice('--level <level>', levels))
    .action((id, body) =>
      cli.print(intake.post('/v1/sites/{id}/security-incidents', { id, body }), ({ ticket, clocks }) =>
        facts({ ticket, clock: clocks.join(', ') || text()('incident.noClocks') }),
      ),
    );
};

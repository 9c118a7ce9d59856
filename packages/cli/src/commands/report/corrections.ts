import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale, t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { lines } from '@perennial/cli-kit/output/format';
import type { SignedReport } from '@perennial/client/client';
import { differenceLines, standingTitle } from '@perennial/compose/correction';
import { correctionMessages } from '@perennial/messages/customers/correction';

const verdictOf = ({ report, differences, correction }: SignedReport, currency: string): string => {
  const c = correctionMessages(locale());
  return lines(
    differences.length === 0 ? c('holds', { report }) : standingTitle({ report, differences }, locale()),
    ...differenceLines(differences, currency, locale()).map((line) => `  ${line}`),
    correction && `  ${c(correction.isSigned ? 'corrected' : 'pending', { report: correction.report })}`,
  );
};

export const addCorrections: AddCommands = (parent, cli) => {
  parent
    .command('check')
    .requiredOption('--contract <id>')
    .action(({ contract: id }) =>
      cli.print(
        cli.intake.get('/v1/contracts/{id}/signed-reports', { id }),
        ({ items, currency }) => lines(...items.map((one) => verdictOf(one, currency))) || t('output.empty'),
      ),
    );
  parent
    .command('correct')
    .argument('<report>')
    .requiredOption('--contract <id>')
    .option('--reason <text>')
    .action(async (report, { contract: id, reason }) => {
      const body = { report, reason: await requireReason(cli, reason) };
      await cli.print(cli.intake.post('/v1/contracts/{id}/corrections', { id, body }), (made) =>
        correctionMessages(locale())('pending', made),
      );
    });
};

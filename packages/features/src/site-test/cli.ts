import type { AddCommands } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { paragraphs } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';
import type { SiteTest } from '@perennial/client/client';

const testSheet = ({ site, product, items }: SiteTest): string => {
  if (items.length === 0) return t('siteTest.empty', { site });
  const count = (wanted: string): number => items.filter(({ outcome }) => outcome === wanted).length;
  return paragraphs(
    wideTable(
      items.map(({ id, outcome, evidence }) => ({
        check: id,
        result: t('siteTest.outcome', { outcome }),
        details: evidence,
      })),
    ),
    !product && t('siteTest.noProduct', { site }),
    t('siteTest.summary', {
      site,
      passed: count('passed'),
      warnings: count('warning'),
      failed: count('failed'),
      notTried: count('notTried'),
    }),
  );
};

export const commands: AddCommands = (program, cli) => {
  program
    .command('site')
    .command('test')
    .argument('<site>')
    .action(async (id) => {
      const reply = await cli.intake.post('/v1/sites/{id}/test', { id });
      await cli.print(reply, testSheet);
      if (reply.body.state === 'failed')
        throw new CliFailure(exitCode.other, [t('siteTest.failed', { site: id })]);
    });
};

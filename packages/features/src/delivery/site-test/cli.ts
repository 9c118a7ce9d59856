import type { AddCommands } from '@perennial/cli-kit/cli';
import { CliFailure, exitCode } from '@perennial/cli-kit/failure';
import { locale, t } from '@perennial/cli-kit/language';
import { formatTime, joined, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { wideTable } from '@perennial/cli-kit/output/table';
import type { SiteRetention, SiteSurvey, SiteTest } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { siteRetentionMessages, stateText } from '../site-retention/messages.ts';
import { detailsOf, siteSurveyMessages } from './messages.ts';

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
    items.some(({ id }) => id === 'survey') && t('siteTest.survey', { site }),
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

const surveySheet = ({ at, items, objects, caveats }: SiteSurvey): string => {
  const s = siteSurveyMessages(locale());
  if (!at) return s('none');
  return paragraphs(
    s('lead', { time: formatTime(at), objects }),
    wideTable(
      items.map((item) => ({
        kind: s(`kind.${item.kind}`),
        name: item.name,
        state: joined(' · ', s(`state.${item.state}`, { kind: item.kind }), item.isNew && s('new')),
        details: detailsOf(s, item),
      })),
    ),
    lines(...caveats.map((line) => oneLine(line)), s('limits')),
  );
};

const retentionSheet = ({ retention, items, problems }: SiteRetention): string => {
  const r = siteRetentionMessages(locale());
  const rows = items.map((item) => ({
    no: item.upgrade,
    kind: r(`kind.${item.kind}`),
    state: stateText(r, item, formatTime),
    details: item.location,
  }));
  return paragraphs(
    retention ? r('on', retention) : r('off'),
    rows.length > 0 ? wideTable(rows) : r('none'),
    problems.length > 0 && lines(r('problems'), ...problems.map((line) => `  - ${oneLine(line)}`)),
  );
};

export const commands: AddCommands = (program, cli) => {
  const site = program.command('site');
  site
    .command('retention')
    .argument('<site>')
    .action(async (id) =>
      cli.print(await cli.intake.get('/v1/sites/{id}/retention', { id }), retentionSheet),
    );
  site
    .command('survey')
    .argument('<site>')
    .action(async (id) => cli.print(await cli.intake.get('/v1/sites/{id}/survey', { id }), surveySheet));
  site
    .command('test')
    .argument('<site>')
    .action(async (id) => {
      const reply = await cli.intake.post('/v1/sites/{id}/test', { id });
      await cli.print(reply, testSheet);
      if (reply.body.state === 'failed')
        throw new CliFailure(exitCode.other, [t('siteTest.failed', { site: id })]);
    });
};

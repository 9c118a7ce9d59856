import { storedIn } from '@perennial/messages/stored/read';
import type { Cell } from '@perennial/report-layout/page/model';
import { tableOr } from '@perennial/report-layout/page/sections';
import { checkNameOf, securityTexts } from '../../../../prevention/protection/messages.ts';
import type { SecurityReview } from '../../../../prevention/security-review/records.ts';
import { columnsOf, type Page, type PageFormatter } from './page.ts';

const tones = { passed: 'good', failed: 'bad', inconclusive: 'open' } as const;

export const securityReviewPage = (
  { no, site, openedAt, signedAt, checks }: SecurityReview,
  { t, y, l, lang, time, nameOf }: PageFormatter,
): Page => {
  const s = securityTexts(lang);
  const rows = checks.map(({ outcome, findings, truncated, unknown, ...check }): Cell[] => [
    checkNameOf(s, check),
    { text: s(`outcome.${outcome}`), tone: tones[outcome], note: unknown && storedIn(lang, unknown) },
    {
      text: findings.map(({ subject, detail }) => `${subject} ${detail}`).join(' · '),
      ...(truncated && { note: y('review.truncated') }),
    },
  ]);
  return {
    no,
    kind: y('review.kind'),
    title: nameOf('site', site),
    facts: [
      [y('openedAt'), time(openedAt)],
      [l('signedAt'), time(signedAt)],
    ],
    sections: [
      {
        title: y('result'),
        blocks: [
          tableOr(y('notRecorded'), { columns: columnsOf(y('item'), y('result'), t('evidence')), rows }),
        ],
      },
    ],
  };
};

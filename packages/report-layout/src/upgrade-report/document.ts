import { longestDowntimeMs } from '@perennial/domain/delivery/upgrade/report/attempts';
import type { UpgradeReport } from '@perennial/domain/delivery/upgrade/report/report';
import { defaultTimeZone, zoneName } from '@perennial/messages/format/zone';
import type { Locale } from '@perennial/messages/translate';
import type { Letterhead, PrintedDocument } from '../page/model.ts';
import { upgradeFormatter } from './format.ts';
import { upgradeSections } from './sections.ts';
import { upgradeSummary } from './summary.ts';

const maxBars = 8;

export const upgradeDocument = (
  report: UpgradeReport,
  hash: string,
  lang: Locale,
  { nameOf }: Letterhead,
): PrintedDocument => {
  const { no, title, state, release, risk, author, openedAt, endedAt, reported, rollbacks } = report;
  const fmt = upgradeFormatter(lang, nameOf);
  const { u, t, at } = fmt;
  const longest = reported
    .map((one) => ({ site: one.site, downtimeMs: longestDowntimeMs(one) }))
    .filter(({ downtimeMs }) => downtimeMs > 0)
    .toSorted((a, b) => b.downtimeMs - a.downtimeMs)
    .slice(0, maxBars);
  const bars = longest.map(({ site, downtimeMs }) => ({
    label: fmt.site(site),
    parts: [downtimeMs],
    value: fmt.span(downtimeMs),
  }));
  const upgraded = reported.filter((one) => one.state === 'done').length;
  const isDown = reported.some(({ downSince }) => downSince !== undefined);
  return {
    lang,
    no,
    title: u('subtitle', { version: release.version }),
    kind: u('title'),
    status:
      state === 'closed' && upgraded < report.sites.total
        ? { text: u('partly'), tone: 'open' }
        : fmt.state('runState', state),
    facts: [
      [u('release'), release.version],
      [u('risk'), fmt.name('riskClass', risk)],
      [t('author'), author.name],
      [
        t('period'),
        {
          text: `${at(openedAt)} – ${endedAt === undefined ? '' : at(endedAt)}`,
          note: zoneName(defaultTimeZone, lang),
        },
      ],
    ],
    figures: [
      {
        label: u('upgraded'),
        value: `${upgraded} / ${report.sites.total}`,
      },
      { label: u('longestDowntime'), value: isDown ? u('unknown') : fmt.span(longest[0]?.downtimeMs) },
      {
        label: u('rollbacks'),
        value: rollbacks.attempted === 0 ? '–' : `${rollbacks.verified} / ${rollbacks.attempted}`,
      },
    ],
    summary: upgradeSummary(report, fmt),
    chart:
      bars.length > 1 && !isDown
        ? { kind: 'bars', caption: u('longestDowntime'), legend: [], bars }
        : undefined,
    sections: upgradeSections(report, fmt),
    proof: {
      title: t('proof'),
      lead: u('proofLead'),
      hash,
      facts: [
        [t('hash'), { text: hash, code: true }],
        [u('plan'), title],
        [u('planHash'), { text: report.planHash, code: true }],
      ],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};

import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import type { Locale } from '@perennial/messages/translate';
import { packMessages } from './messages.ts';
import { findingsOf } from './report/findings.ts';
import { packFormatter } from './report/format.ts';
import { deviationNo, type Pack } from './rules/pack.ts';
import { isPassing } from './rules.ts';

export const deviationLines = (pack: Pack, lang: Locale): string[] => {
  const { t, deviation } = packFormatter(pack, lang);
  return pack.deviations.map((one, i) =>
    [`${deviationNo(one, i)} ${deviation(one)}`, t(`since.${one.since}`), one.outcomes.at(-1)?.text]
      .filter(Boolean)
      .join(' · '),
  );
};

/** The approval's page lists all of them. */
const maxDeviations = 5;

export const packSummary = (pack: Pack): Summary =>
  summarize(packMessages, (t, common, locale) => {
    const { no, siteName: site, protocol, conclusion } = pack;
    const { results, problems, gaps } = findingsOf(pack, packFormatter(pack, locale));
    const { from, to: version } = protocol;
    return {
      title: t('summary.title', { no, site, version }),
      request: t('summary.request', { from, version, conclusion: t(`conclusion.${conclusion}`) }),
      changes: [t(isPassing(conclusion) ? 'summary.passing' : 'summary.notPassing'), ...results],
      money: [common('noMoney')],
      time: [common('atOnce')],
      risk: [...problems, ...deviationLines(pack, locale).slice(0, maxDeviations), t('limit.scope')],
      unchecked: gaps,
      refusal: [t('summary.refusal')],
    };
  });

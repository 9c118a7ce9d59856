import type { ReportedSite } from '@perennial/domain/delivery/upgrade/report/report';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { inLocale } from '@perennial/messages/translate';
import type { Section } from '../page/model.ts';
import { tableOr } from '../page/sections.ts';
import type { UpgradeFormatter } from './format.ts';

/** One section for each site at which people reported results. */
export const manualSections = (sites: readonly ReportedSite[], fmt: UpgradeFormatter): Section[] => {
  const { u, t, l, lang } = fmt;
  const m = manualStepMessages(lang);
  return sites.flatMap(({ site, manual }) => {
    if (!manual?.results.length) return [];
    const rows = manual.results.map(({ title, stage, verdict, at, reported: { by, files }, ...result }) => [
      { text: inLocale(title, lang), note: fmt.name('siteStage', stage) },
      fmt.state('verdict', verdict),
      { text: by.name, note: fmt.at(at) },
      {
        text: findingIn(lang, evidenceIn(result)),
        note: files.map(({ name, sha256 }) => `${name} (${sha256.slice(0, 12)})`).join(', '),
      },
    ]);
    const columns = [
      { title: u('checks'), share: 24 },
      { title: t('outcome'), share: 14 },
      { title: m('reportedVersion'), share: 20 },
      { title: u('details') },
    ];
    return {
      title: l('labelled', { label: m('reports'), text: fmt.site(site) }),
      blocks: [tableOr(u('none'), { columns, rows })],
    };
  });
};

import { lossGatePrefix } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import type { ReportedSite, UpgradeReport } from '@perennial/domain/delivery/upgrade/report/report';
import { holdText } from '@perennial/domain/delivery/upgrade/writer-hold/text';
import { explain } from '@perennial/messages/delivery/explain';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { deliveryMessages } from '@perennial/messages/delivery/pages';
import { writerHoldMessages } from '@perennial/messages/delivery/writer-hold';
import { evidenceIn, sentences, textsOf } from '@perennial/messages/message';
import { fromField } from '@perennial/messages/plain';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Block, Cell, Section } from '../page/model.ts';
import { emptyText, inAppendix, tableOr } from '../page/sections.ts';
import { signaturesSection } from '../page/signatures.ts';
import { attemptSections } from './attempts.ts';
import type { UpgradeFormatter } from './format.ts';
import { manualSections } from './manual.ts';

const sitesTable = (sites: readonly ReportedSite[], empty: string, fmt: UpgradeFormatter): Block => {
  const { u, t, lang } = fmt;
  const m = manualStepMessages(lang);
  return tableOr(empty, {
    columns: [
      { title: u('site'), share: 22 },
      { title: t('outcome'), share: 28 },
      { title: u('version') },
      { title: u('checks') },
      { title: u('totalDowntime'), align: 'end' },
    ],
    rows: sites.map(
      ({ site, state, version, verdicts, downtimeMs, downSince, rollback, manual, wave, attempts = [] }) => [
        fmt.site(site),
        {
          ...fmt.state('siteState', state),
          note:
            rollback && (wave === 0 || attempts.length === 0)
              ? explain(deliveryMessages(lang), findingIn(lang, fromField('reason', rollback), 'console'))
              : undefined,
        },
        version && manual?.isVersionReported
          ? { text: version, note: m('reportedVersion') }
          : (version ?? u('unknown')),
        {
          text: Object.entries(verdicts)
            .flatMap(([verdict, count]) => (count > 0 ? `${fmt.name('verdict', verdict)} ${count}` : []))
            .join(' · '),
          note: manual && m('counts', { measured: manual.measured, reported: manual.reported }),
        },
        downSince === undefined ? fmt.span(downtimeMs) : u('stillDown', { time: fmt.at(downSince) }),
      ],
    ),
  });
};

const warningsSection = ({ warnings, planHash }: UpgradeReport, { u, lang }: UpgradeFormatter): Section => {
  const { items = [], total = 0 } = warnings.find((one) => one.planHash === planHash) ?? {};
  const texts = items.map((warning) => findingIn(lang, warning));
  if (total > items.length) texts.push(u('moreWarnings', { count: total - items.length }));
  return {
    title: u('warnings'),
    blocks: texts.length === 0 ? [emptyText(u('none'))] : texts.map((text) => ({ kind: 'text', text })),
  };
};

export const upgradeSections = (report: UpgradeReport, fmt: UpgradeFormatter): Section[] => {
  const { reported, rehearsal, losses, safetyCopies, writerHolds, approvals } = report;
  const { u, l, t, lang } = fmt;
  const bySite = (title: string, lines: [site: string, Cell][], empty = u('none')): Section => ({
    title,
    blocks: [
      tableOr(empty, {
        columns: [{ title: u('site'), share: 22 }, { title: u('details') }],
        rows: lines.map(([site, cell]) => [fmt.site(site), cell]),
      }),
    ],
  });
  const gateName = (gate: string): string => {
    if (gate.startsWith(lossGatePrefix)) return u('lossApproval');
    return gate === 'plan' || gate === 'pass-freeze' ? u(gate) : fmt.name('gate', gate);
  };
  const discarded = losses.flatMap((loss) =>
    lossLines(loss).map((line): [string, Cell] => [loss.site, findingIn(lang, line)]),
  );
  const risks = reported.flatMap(({ site, accepted }) =>
    accepted.map(({ by, reason }): [string, Cell] => [site, { text: reason, note: fmt.person(by) }]),
  );
  const covered = reported.map(({ site, coverage, manual }): [string, Cell] => [
    site,
    coverage
      ? findingIn(lang, sentences(...textsOf(coverage.sentences, coverage.messages)))
      : manual
        ? manualStepMessages(lang)('notCovered')
        : u('notSurveyed'),
  ]);
  const comparisons = reported.map(({ site, comparison, rollback }): [string, Cell] => [
    site,
    {
      text: comparison ? findingIn(lang, evidenceIn(comparison)) : u('notCompared'),
      note:
        rollback?.comparison &&
        l('labelled', {
          label: fmt.name('siteStage', 'rollback'),
          text: findingIn(lang, evidenceIn(rollback.comparison)),
        }),
    },
  ]);
  const copies = safetyCopies.map(({ site, location = u('noCopy'), caveats, messages }): [string, Cell] => [
    site,
    {
      text: location,
      note: textsOf(caveats, messages)
        .map((text) => findingIn(lang, text))
        .join(' '),
    },
  ]);
  const w = writerHoldMessages(lang);
  const holds = writerHolds.flatMap(({ site, releasedBy, ...hold }) => {
    const { period, details } = holdText(
      { ...hold, releasedBy: releasedBy && fmt.person(releasedBy) },
      lang,
      fmt.at,
    );
    return [period, ...details].map((line): [string, Cell] => [site, line]);
  });
  return [
    { title: u('sites'), blocks: [sitesTable(reported, u('noSites'), fmt)] },
    ...attemptSections(reported, fmt),
    { title: t('rehearsal'), blocks: [sitesTable(rehearsal ? [rehearsal] : [], u('noRehearsal'), fmt)] },
    ...manualSections(reported, fmt),
    bySite(u('losses'), discarded, u('noLosses')),
    bySite(w('title'), holds, w('none')),
    bySite(t('risks'), risks),
    signaturesSection(
      approvals.map((one) => ({ ...one, title: gateName(one.gate) })),
      fmt,
    ),
    ...[
      ...manualSections(rehearsal ? [rehearsal] : [], fmt),
      warningsSection(report, fmt),
      bySite(u('coverage'), covered),
      bySite(u('comparisons'), comparisons),
      bySite(u('copies'), copies),
    ].map(inAppendix),
  ];
};

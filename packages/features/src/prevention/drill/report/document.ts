import { msOf } from '@perennial/domain/contracts/contract/duration/parse';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatInstant } from '@perennial/messages/format/time';
import { layoutMessages } from '@perennial/messages/platform/report-layout';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, Letterhead, PrintedDocument, Rich, Tone } from '@perennial/report-layout/page/model';
import { caveat, failure, linesOr, summaryOf } from '@perennial/report-layout/page/sections';
import { signaturesSection, signedItemOf } from '@perennial/report-layout/page/signatures';
import { recoveryTexts } from '../../protection/messages.ts';
import type { DrillReport } from '../records.ts';
import { comparisonText } from '../rules/comparison-text.ts';
import { detailIn, unconfirmedIn } from '../rules/detail.ts';
import type { Outcome } from '../rules.ts';

const tones: Record<Outcome, Tone> = {
  passed: 'good',
  failed: 'bad',
  inconclusive: 'open',
};

export const drillDocument = (
  report: DrillReport,
  hash: string,
  approvals: ApprovalRecord[],
  lang: Locale,
  { nameOf }: Letterhead,
): PrintedDocument => {
  const { no, siteName, plan, targets, steps, result } = report;
  const t = recoveryTexts(lang);
  const time = (at: number | undefined): string =>
    at === undefined ? '–' : formatInstant(at, plan.timeZone);
  const duration = (ms: number | undefined): string =>
    ms === undefined ? t('notMeasured') : formatDuration(Math.ceil(ms / 1_000) * 1_000, lang);
  const stateOf = (outcome: Outcome): Rich => ({
    text: t(`state.${outcome}`),
    tone: tones[outcome],
  });
  const measures = (['rpo', 'rto'] as const).map((name) => ({
    label: t(name),
    ms: result[`${name}Ms`],
    target: targets[name],
  }));
  const signed = approvals.map((one) =>
    signedItemOf(one.summary?.[lang].title ?? t(one.gate === 'report' ? 'report.kind' : 'report.plan'), one),
  );
  const method = (): string => {
    if (plan.manual) return t('manual.notice');
    return plan.heartbeat
      ? t('report.method', { every: duration(msOf(plan.heartbeat.every)) })
      : t('report.methodDump');
  };
  const marked = (text: string): string => (plan.manual ? t('manual.marked', { text }) : text);
  const comparison = comparisonText(t, result, unconfirmedIn(lang, steps));
  const coverage: [string, Cell][] = plan.manual
    ? []
    : [
        [t('drill.files'), t('drill.filesRestored', { n: result.files ?? 0 })],
        [t('drill.comparison'), comparison],
      ];
  const passed = marked(
    t(plan.manual || plan.checks.length > 0 ? 'report.passed' : 'report.passedUnchecked'),
  );
  const isPassed = result.outcome === 'passed';
  return {
    lang,
    no,
    kind: marked(t('report.kind')),
    title: siteName,
    status: stateOf(result.outcome),
    facts: [
      [t('report.customer'), nameOf('customer', report.customer)],
      [t('backup'), { text: result.backup ?? '–', code: true }],
      [t('drill.requestedBy'), approvals[0]?.author.name ?? nameOf('person', report.openedBy)],
      [t('drill.ended'), time(report.endedAt)],
      [t('drill.repository'), t(result.readOnlyVerified ? 'drill.readOnly' : 'drill.notVerified')],
    ],
    figures: measures.map(({ label, ms, target }) => ({
      label: `${label} · ${t(`target.${target.source}`, { target: duration(target.ms) })}`,
      value: duration(ms),
    })),
    summary: summaryOf(lang, {
      delivered: [
        isPassed ? passed : t('report.attempted', { site: siteName }),
        isPassed && !plan.manual && t('drill.filesRestored', { n: result.files ?? 0 }),
      ],
      problems: linesOr(isPassed ? t('report.noFindings') : stateOf(result.outcome), [
        ...result.findings.map((one) => failure(t(`finding.${one}`))),
        !plan.manual && result.comparison !== 'complete' && caveat(comparison),
        plan.manual && caveat(t('manual.notice')),
      ]),
      owed: [layoutMessages(lang)('chargesOnStatement')],
      next: [isPassed ? layoutMessages(lang)('nothingNext') : t('report.repeat')],
    }),
    sections: [
      {
        title: t('report.result'),
        blocks: [
          {
            kind: 'facts',
            facts: [
              ...measures.map(({ label, ms, target }): [string, Cell] => [
                label,
                {
                  text: duration(ms),
                  tone: ms === undefined ? 'open' : ms > target.ms ? 'bad' : 'good',
                  note: t(`target.${target.source}`, { target: duration(target.ms) }),
                },
              ]),
              [t('drill.declared'), time(result.declaredAt)],
              [t('drill.recoveredTo'), time(result.recoveredTo)],
              ...coverage,
            ],
          },
          { kind: 'text', text: method() },
        ],
      },
      {
        title: t(plan.manual ? 'manual.evidence' : 'steps'),
        appendix: true,
        blocks: [
          plan.manual
            ? { kind: 'text', text: plan.manual.evidence }
            : {
                kind: 'table',
                columns: [
                  { title: t('step'), share: 66 },
                  { title: t('state') },
                  { title: t('step.took'), align: 'end' },
                ],
                rows: steps.map(({ id, phase, name, outcome, detail, startedAt, endedAt }) => [
                  {
                    text: [t(`phase.${phase}`), name].filter(Boolean).join(' · '),
                    note: [
                      plan.checks.find((check) => `check/${check.id}` === id)?.query,
                      detailIn(lang, detail),
                    ]
                      .filter(Boolean)
                      .join(' · '),
                  },
                  stateOf(outcome),
                  t('seconds', { s: ((endedAt - startedAt) / 1_000).toFixed(1) }),
                ]),
              },
        ],
      },
      signaturesSection(signed, { lang, at: time }),
    ],
    proof: {
      title: t('report.proof'),
      lead: t('report.proofLead'),
      hash,
      facts: [
        ['SHA-256', { text: hash, code: true }],
        ...signed.map(({ title, no = '' }): [string, Cell] => [title, no]),
      ],
    },
    pages: [`${t('report.pageBefore')} `, ` ${t('report.pageBetween')} `, ` ${t('report.pageAfter')}`],
  };
};

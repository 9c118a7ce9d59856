/** The summaries of an upgrade, its rehearsal on a copy, and a rollback that loses data. */

import type { NamedList } from '@perennial/domain/delivery/site-survey/model';
import { briefGapLines, protectionLines } from '@perennial/domain/delivery/site-survey/text';
import { type Deletions, deletionKinds } from '@perennial/domain/delivery/upgrade/data/deletions';
import type { Loss } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { runSummaryMessages } from '@perennial/messages/delivery/run-summary';
import { formatDuration } from '@perennial/messages/format/duration';
import { listText } from '@perennial/messages/format/name';
import { timeText } from '@perennial/messages/format/time';
import { label } from '@perennial/messages/labels';
import { findingIn } from '@perennial/messages/stored/finding';
import { inLocale, type Locale } from '@perennial/messages/translate';
import { listLines } from './coverage.ts';
import { manualLines } from './manual-steps.ts';
import { type Cost, costLines, sitesText } from './words.ts';

export type UpgradeFacts = {
  no: string;
  plan: UpgradePlan;
  /** Their names. */
  sites: string[];
  lists?: NamedList[];
  timeZone: string;
  releaseTitle: Record<Locale, string> | undefined;
  rehearsedMs: number | undefined;
  /** Of a plan with manual steps: its downtime and rollback, by the times that it gives people. */
  plannedMs?: number | undefined;
  counts: Record<'warnings' | 'accepted' | 'mayChange', number>;
  cost: Cost;
  deletions?: Deletions;
  changesValues?: boolean;
  /** The regulations whose changes the signatures approve too. */
  regulations?: { title: { zh: string; en: string } }[];
  /** Counts of requirements, if the plan has revalidation protocols. */
  protocols?: Record<'tested' | 'high' | 'untested' | 'failed', number> | undefined;
};

const deletionLine = ({ deletions }: UpgradeFacts, locale: Locale): string => {
  const t = runSummaryMessages(locale);
  const kinds = deletionKinds
    .filter((kind) => deletions?.[kind].length)
    .map((kind) => t('upgrade.deletionKind', { kind }));
  if (kinds.length > 0)
    return t('upgrade.deletes', { kinds: listText(kinds, locale), rows: deletions?.rehearsedRows ?? 0 });
  return t(deletions?.rehearsedRows === undefined ? 'upgrade.deletionUnknown' : 'upgrade.deletesNothing');
};

export const upgradeSummary = (gate: 'plan' | 'waiver' | 'pass-freeze', facts: UpgradeFacts): Summary =>
  summarize(runSummaryMessages, (t, common, locale) => {
    const { no, plan, sites, lists = [], timeZone, releaseTitle, rehearsedMs, counts, cost } = facts;
    const { release, reason, impact, risk, startAt, rehearsal, regression, writers } = plan;
    const manual = manualLines(plan, locale);
    const ownHold = writers?.commands?.length ? 'own' : 'none';
    const names = { no, version: release.version, sites: sitesText(sites, locale) };
    const downtime = rehearsedMs !== undefined && formatDuration(Math.max(rehearsedMs, 1_000), locale);
    const line = (...texts: (string | false | undefined)[]): string =>
      texts.filter(Boolean).join(locale === 'en' ? ' ' : '');
    const regulations = (facts.regulations ?? []).map(({ title }) => inLocale(title, locale));
    const data = line(deletionLine(facts, locale), facts.changesValues && t('upgrade.overwrites'));
    const protection = manual?.protection ?? t('upgrade.protection');
    const findings = [
      facts.protocols && facts.protocols.failed > 0 && t('upgrade.failedTests', facts.protocols),
      counts.accepted > 0 && t('accepted', { count: counts.accepted }),
    ];
    const parts = {
      title: t(`${gate}.title`, names),
      request: line(
        t(`${gate}.request`, names),
        regulations.length > 0 && t('upgrade.regulation', { names: listText(regulations, locale) }),
      ),
      changes: [
        data,
        releaseTitle && t('upgrade.release', { text: releaseTitle[locale] }),
        reason !== releaseTitle?.[locale] && common('reason', { text: reason }),
        facts.protocols && t('upgrade.protocols', facts.protocols),
        counts.mayChange > 0 && t('upgrade.mayChange', { count: counts.mayChange }),
      ],
      money: costLines(cost, locale),
      time: [
        t('upgrade.window'),
        startAt && t('upgrade.startAt', { time: timeText(Date.parse(startAt), timeZone, locale) }),
        facts.plannedMs !== undefined &&
          manualStepMessages(locale)('summary.downtime', {
            time: formatDuration(Math.ceil(facts.plannedMs / 60_000) * 60_000, locale),
          }),
        !rehearsal.waived && downtime && t('upgrade.downtime', { time: downtime }),
      ],
      risk: [
        t('riskClass', { name: label(locale, 'riskClass', risk) }),
        t('impact', { text: impact }),
        protection,
        writers &&
          t('upgrade.writers', {
            hold: writers.builtIn ? 'builtIn' : ownHold,
            sessions: writers.endSessions ? 'ended' : 'kept',
          }),
        ...findings,
        ...listLines(lists, protectionLines, locale),
        counts.warnings > 0 && t('upgrade.warnings', { count: counts.warnings }),
      ],
      unchecked: [
        rehearsal.waived && t('upgrade.unrehearsed'),
        ...listLines(lists, briefGapLines, locale),
        facts.protocols
          ? t('upgrade.untested', facts.protocols)
          : !plan.requirements && t('upgrade.tests', { count: regression.length }),
        plan.version === 1 && t('upgrade.noData'),
        ...(manual?.unchecked ?? []),
        !isScriptless(plan) && t('upgrade.scripts'),
      ],
      refusal: [t('upgrade.refusal')],
    };
    const [inWindow, ...times] = parts.time;
    const limits = t('upgrade.limits', {
      warnings: counts.warnings,
      unchecked: parts.unchecked.filter(Boolean).length,
    });
    const labelled = (name: 'time' | 'risk' | 'money', text: string): string =>
      common('labelled', { label: common(name), text });
    const brief = [
      line(data, plan.version === 1 && t('upgrade.noData')),
      labelled('time', line(...times) || line(inWindow)),
      labelled('risk', line(rehearsal.waived && t('upgrade.unrehearsed'), protection, ...findings, limits)),
      labelled('money', line(...parts.money)),
    ];
    return { ...parts, brief };
  });

/** It says nothing of the plan's other sites, which may belong to other customers. */
export const scratchSummary = (names: { no: string; sites: string; version: string }): Summary =>
  summarize(runSummaryMessages, (t, common) => ({
    title: t('scratch.title', names),
    request: t('scratch.request', names),
    changes: [t('scratch.changes')],
    money: [common('noMoney')],
    time: [common('atOnce')],
    risk: [t('scratch.risk')],
    unchecked: [t('upgrade.scripts')],
    refusal: [t('scratch.refusal')],
  }));

type LossFacts = Record<'no' | 'site' | 'from' | 'to' | 'timeZone', string> & {
  loss: Loss;
  reasonIn: (locale: Locale) => string;
};

export const lossSummary = ({ loss, reasonIn, timeZone, ...names }: LossFacts): Summary =>
  summarize(runSummaryMessages, (t, common, locale) => {
    const inWords = (part: Loss): string[] =>
      lossLines(part).map((line) => findingIn(locale, line, 'console'));
    const has = (code: string): boolean =>
      loss.messages?.some(({ messageCode }) => messageCode === code) === true;
    const counted = inWords({ ...loss, unknown: [], warnings: [] });
    return {
      title: t('loss.title', names),
      request: t('loss.request', {
        ...names,
        scope: loss.addedOnly ? 'added' : 'all',
        since: timeText(loss.since, timeZone, locale),
      }),
      changes: [common('reason', { text: reasonIn(locale) }), ...counted],
      money: [common('noMoney')],
      time: [t('loss.time')],
      risk: [has('manual.copyByHand') ? manualStepMessages(locale)('summary.lossRisk') : t('loss.risk')],
      unchecked: [
        (counted.length > 0 || !has('manual.lossUnknown')) &&
          t('loss.unchecked', { at: timeText(loss.countedAt, timeZone, locale) }),
        ...inWords(loss).slice(counted.length),
      ],
      refusal: [t('loss.refusal', names)],
    };
  });

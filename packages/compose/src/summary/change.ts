/** The summaries of a ticket's fix and of a change. */

import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { ApprovalPolicy } from '@perennial/domain/platform/approval/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { runSummaryMessages } from '@perennial/messages/delivery/run-summary';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { sitesText, startWithin } from './words.ts';

export const fixSummary = (
  { no, title, fix }: Pick<TicketRecord, 'no' | 'title' | 'fix'>,
  { site, module }: { site: string; module: Record<Locale, string> },
  policy: ApprovalPolicy,
): Summary =>
  summarize(runSummaryMessages, (t, common, locale) => {
    const { summary, rollback, attempt = 1 } = fix ?? {};
    const plan =
      rollback && ('step' in rollback ? t('fix.automatic') : t('rollback', { text: rollback.instructions }));
    return {
      title: t('fix.title', { no, title }),
      request: t('fix.request', { site, module: module[locale] }),
      changes: [summary],
      money: [common('noMoney')],
      time: [startWithin(policy, locale)],
      risk: [plan ?? t('fix.noRollback'), attempt > 1 && t('fix.again', { attempt })],
      unchecked: [t('fix.unchecked')],
      refusal: [t('fix.refusal')],
    };
  });

export const changeSummary = (change: ChangeRecord, sites: string[], policy: ApprovalPolicy): Summary => {
  const { no, title, reason, impact, rollbackPlan, risk, evidence, repeatable, model } = change;
  return summarize(runSummaryMessages, (t, common, locale) => ({
    title: t('change.title', { no, title }),
    request: t('change.request', { sites: sitesText(sites, locale) }),
    changes: [
      title,
      common('reason', { text: reason }),
      ...evidence.map(({ what, result }) => t('change.tested', { what, result })),
      model && t('change.repeat', { model }),
    ],
    money: [common('noMoney')],
    time: [startWithin(policy, locale), repeatable && t('change.repeatable')],
    risk: [
      t('riskClass', { name: label(locale, 'riskClass', risk) }),
      t('impact', { text: impact }),
      t('rollback', { text: rollbackPlan }),
    ],
    unchecked: [t('change.evidence', { count: evidence.length })],
    refusal: [t('change.refusal')],
  }));
};

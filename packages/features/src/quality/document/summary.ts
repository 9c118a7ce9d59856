import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import { type ControlledDocument, latestOf } from './rules.ts';

const messages = defineMessages(en, zhCN);

export const revisionSummary = (document: ControlledDocument, stage: 'review' | 'approval'): Summary => {
  const { number, content } = latestOf(document);
  const { title, summary, effectiveOn, retraining } = content;
  return summarize(messages, (t, common) => ({
    title: t(`${stage}.title`, { no: document.no, title, number }),
    request: t(`${stage}.request`),
    changes: [summary, retraining && t('retraining')],
    money: [common('noMoney')],
    time: [effectiveOn ? t('effectiveOn', { date: effectiveOn }) : t('onApproval')],
    risk: [t('risk')],
    unchecked: [t('unchecked')],
    refusal: [t('refusal')],
  }));
};

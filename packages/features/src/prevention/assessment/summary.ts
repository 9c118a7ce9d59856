import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import type { Assessment } from './rules.ts';

const messages = defineMessages(en, zhCN);

export const assessmentSummary = ({ no, siteName: site, findings }: Assessment): Summary =>
  summarize(messages, (t, common) => ({
    title: t('title', { no, site }),
    request: t('request'),
    changes: [t('findings', { count: findings.length })],
    money: [t('money')],
    time: [common('atOnce')],
    risk: [t('risk')],
    unchecked: [t('unchecked')],
    refusal: [t('refusal')],
  }));

import { minimumCoverage } from '@perennial/domain/contracts/coverage/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import { completesObligation } from './rules/obligation.ts';
import { countOutcomes, type HealthCheck } from './rules.ts';

const messages = defineMessages(en, zhCN);

export const healthCheckSummary = (check: HealthCheck): Summary => {
  const { no, customerName: customer, results } = check;
  const { passed, failed, inconclusive } = countOutcomes(results);
  return summarize(messages, (t, common) => ({
    title: t('title', { no, customer }),
    request: t('request'),
    changes: [t('results', { passed, failed, inconclusive })],
    money: [t('money'), !completesObligation(check) && t('noObligation', { percent: minimumCoverage.items })],
    time: [common('atOnce')],
    risk: [failed > 0 && t('failed', { failed }), t('risk')],
    unchecked: [inconclusive > 0 && t('inconclusive', { inconclusive }), t('unchecked')],
    refusal: [t('refusal')],
  }));
};

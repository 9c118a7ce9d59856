import { type Cost, costLines } from '@perennial/compose/summary/words';
import { summarize } from '@perennial/domain/approval/summary';
import type { Summary } from '@perennial/domain/signature/rules';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import type { Customization } from './rules.ts';

const messages = defineMessages(en, zhCN);

type Facts = Pick<Customization, 'no' | 'title' | 'description'> & {
  /** Its name. */
  site: string;
  estimate: NonNullable<Customization['estimate']>;
  cost: Cost;
};

export const estimateSummary = ({ no, title, description, site, estimate, cost }: Facts): Summary =>
  summarize(messages, (t, _, locale) => ({
    title: t('estimate.title', { no, title }),
    request: t('estimate.request', { site, hours: estimate.hours }),
    changes: [t('estimate.asked', { description }), t('estimate.scope', { note: estimate.note })],
    money: costLines(cost, locale),
    time: [t('estimate.time', { dueOn: estimate.dueOn })],
    risk: [t('estimate.risk')],
    unchecked: [t('estimate.unchecked')],
    refusal: [t('estimate.refusal')],
  }));

export const acceptanceSummary = (
  { no, title, site, estimate, cost }: Facts,
  { hours, note }: NonNullable<Customization['delivery']>,
): Summary =>
  summarize(messages, (t, common, locale) => ({
    title: t('acceptance.title', { no, title }),
    request: t('acceptance.request', { site, hours }),
    changes: [t('estimate.scope', { note: estimate.note }), t('acceptance.delivered', { note })],
    money: costLines(cost, locale),
    time: [common('atOnce')],
    risk: [t('acceptance.risk')],
    unchecked: [t('acceptance.unchecked')],
    refusal: [t('acceptance.refusal')],
  }));

import { defineMessages } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';
import { minDays, type RetentionKind } from './rules.ts';

export const retentionMessages = defineMessages(en.texts, zhCN.texts);

export const periodText = (
  r: ReturnType<typeof retentionMessages>,
  kind: RetentionKind,
  days?: number,
): string => {
  if (days !== undefined) return r('period.days', { days });
  return kind === 'probeResults' ? r('period.days', { days: minDays[kind] }) : r('period.unlimited');
};

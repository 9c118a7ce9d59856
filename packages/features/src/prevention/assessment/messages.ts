/** The texts of assessments that the report, mail, the CLI and the console share. */
import { defineMessages, type Translate } from '@perennial/messages/translate';
import * as en from './messages/en.ts';
import * as zhCN from './messages/zh-CN.ts';

export const assessmentMessages = defineMessages(en.texts, zhCN.texts);
export const assessmentPages = defineMessages(en.pages, zhCN.pages);
export type AssessmentText = Translate<typeof en.texts>;

export const figureText = (
  t: AssessmentText,
  unit: 'percent' | 'count' | 'ms' | 'hours',
  value: number | null,
): string =>
  value === null
    ? t('notMeasured')
    : t(`unit.${unit}`, {
        value: value.toLocaleString('en', {
          maximumFractionDigits: unit === 'percent' ? 2 : 1,
          roundingMode: 'trunc',
        }),
      });

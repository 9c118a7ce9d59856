/** The texts of assessments that the report, mail, the CLI and the console share. */
import { assessment as en } from './en/report/assessment.ts';
import { type Translate, translator } from './translate.ts';
import { assessment as zhCN } from './zh-CN/report/assessment.ts';

export const assessmentMessages = translator(en, zhCN);
export type AssessmentText = Translate<typeof en>;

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

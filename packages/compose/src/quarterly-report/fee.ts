/** The fee adjustment as table rows, shared by the printed report and the console. */
import type { FeeAdjustment, FeeStep } from '@perennial/domain/billing/fee/rules';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import type { MetricUnit, Words } from '@perennial/domain/contracts/metrics/rules';
import type { QuarterlyCode } from '@perennial/messages/contracts/quarterly-report';

export type FeeFormatter = {
  t: (code: QuarterlyCode) => string;
  value: (unit: MetricUnit, value: number, currency?: string) => string;
  localized: (text: Words) => string;
};

/** Thousandths of a percent, with a sign. */
const shareText = (milliPct: number): string =>
  `${milliPct > 0 ? '+' : milliPct < 0 ? '−' : ''}${Math.abs(milliPct) / 1_000}\u00a0%`;

/** `95 % ≤ 97.123 % < 99 %`: the figure within the band of the contract. Both keep their precision, as a band may end at 99.95. */
const bandText = ({ by, inconclusive }: FeeStep, { t, value }: FeeFormatter): string => {
  if (!by) return '–';
  if (by.value === null) return t(inconclusive ? 'feeInconclusive' : 'noData');
  const { unit } = metrics[by.metric];
  const bound = (at: number): string => (unit === 'percent' ? `${at} %` : value(unit, at));
  const from = by.from === undefined ? '' : `${bound(by.from)} ≤ `;
  return `${from}${bound(by.value)}${by.below === undefined ? '' : ` < ${bound(by.below)}`}`;
};

/** One row per term: its name, its metric, the value within its band, and the adjustment. */
export const feeSteps = ({ steps }: FeeAdjustment, fmt: FeeFormatter): string[][] =>
  steps.map((step) => {
    const { id, name = id, nameZh = name, by, milliPct } = step;
    return [
      fmt.localized({ zh: nameZh, en: name === id ? nameZh : name }),
      by ? fmt.localized(metrics[by.metric].name) : fmt.t('feeAgreed'),
      bandText(step, fmt),
      shareText(milliPct),
    ];
  });

/** One row per step from the sum of the terms to the new fee: name, calculation, result. */
export const feeLines = (of: FeeAdjustment, { t, value }: FeeFormatter): string[][] => {
  const { annual, steps, sum, limits, milliPct, change, next } = of;
  const money = (amount: number): string => value('money', amount, annual.currency);
  const bounds = [
    ...(limits.atLeast ? [`${t('feeAtLeast')} ${shareText(limits.atLeast.milliPct)}`] : []),
    ...(limits.atMost ? [`${t('feeAtMost')} ${shareText(limits.atMost.milliPct)}`] : []),
  ];
  return [
    [t('feeSum'), steps.map((step) => shareText(step.milliPct)).join(', '), shareText(sum)],
    ...(bounds.length === 0 ? [] : [[t('feeLimits'), bounds.join(', '), shareText(milliPct)]]),
    [t('feeChange'), `${money(annual.amount)} × ${shareText(milliPct)}`, money(change)],
    [
      t('feeNext'),
      `${money(annual.amount)} ${change < 0 ? '−' : '+'} ${money(Math.abs(change))}`,
      money(next),
    ],
  ];
};

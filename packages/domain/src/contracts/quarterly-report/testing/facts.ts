import type { QuarterFacts } from '../rules.ts';

const day = 86_400_000;

/** A quarter of ninety days from day 10 on, in which nothing took place. */
export const someFacts = (over: Partial<QuarterFacts> = {}): QuarterFacts => ({
  v: 1,
  contract: {
    id: 'acme-2026',
    version: 1,
    customer: 'acme',
    timeZone: 'Asia/Shanghai',
    title: 'Annual service',
    titleZh: '年度服务合同',
    annualFee: { currency: 'CNY', amount: 48_000_000 },
  },
  period: { name: '2026-Q1', from: 10 * day, to: 100 * day },
  until: 100 * day,
  tickets: [],
  promises: [],
  credits: [],
  use: [],
  changes: [],
  ...over,
});

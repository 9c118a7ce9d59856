import type { JsonObject } from '../json.ts';
import { day } from '../times.ts';

const clock = (name: string, target: string): JsonObject => ({ name, target, hours: '24x7' });

const servicesThatAre = (included: boolean, ...services: string[]): JsonObject =>
  Object.fromEntries(services.map((service) => [service, { included }]));

/** Its deadlines are seconds long, so that a run sees breaches, credits, automatic closing and archiving. */
export const quickContract = (customer: string, feeInYuan: number): JsonObject => ({
  id: `${customer}-quick`,
  customer,
  title: 'Annual service contract',
  titleZh: '年度服务合同',
  from: day(-340),
  to: day(24),
  timeZone: 'Asia/Shanghai',
  annualFee: { currency: 'CNY', amount: feeInYuan * 100 },
  matrix: {
    site: { critical: 'P1', high: 'P1', normal: 'P2', low: 'P3' },
    module: { critical: 'P1', high: 'P2', normal: 'P3', low: 'P3' },
    department: { critical: 'P2', high: 'P2', normal: 'P3', low: 'P3' },
    user: { critical: 'P3', high: 'P3', normal: 'P3', low: 'P3' },
  },
  levels: {
    P1: {
      clocks: [
        { ...clock('response', '5s'), pausesOn: [] },
        { ...clock('report', '24h'), goal: 'manual', kind: 'regulatory', startsOn: 'attached' },
      ],
    },
    P2: { clocks: [clock('workaround', '20s')] },
    P3: { clocks: [clock('resolution', '24h')] },
  },
  approval: { classes: ['code'], types: ['change'] },
  autoCloseAfter: '40s',
  reopenWithin: '60s',
  services: {
    ...servicesThatAre(true, 'maintenance', 'desk', 'change', 'improvement', 'reports'),
    ...servicesThatAre(false, 'operations', 'security', 'migration', 'compliance', 'consulting'),
    training: {
      included: true,
      entitlement: { unit: 'days', amount: 1, per: 'year' },
      atZero: 'bill',
      rate: 500_000,
    },
    customization: {
      included: true,
      entitlement: { unit: 'hours', amount: 8, per: 'quarter' },
      atZero: 'approval',
    },
  },
  credits: {
    clauses: [
      { id: 'p1-response', on: { clocks: ['response'], levels: ['P1'] }, amount: { fixed: 50_000 } },
      { id: 'p2-workaround', on: { clocks: ['workaround'], levels: ['P2'] }, amount: { fixed: 20_000 } },
    ],
    alternative: { kind: 'upgrade-guarantee', note: '下一年度提高服务级别' },
  },
  changeNotice: { hours: '24x7', feature: '1s', regulation: '1s', security: '1s', emergency: '1s' },
});

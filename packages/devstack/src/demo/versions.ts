/** What comes when, and when nothing may: the demo's version plan and freezes. */
import type { RegisterRow } from '@perennial/domain/customers/register/schema';

const customers = ['acme', 'bohai'];

/** Only Bohai has them: the demo's upgrades and Acme's cutovers run on any day of the year. */
export const demoFreezes: RegisterRow<'freezes'>[] = [
  {
    id: 'bohai-month-end',
    customer: 'bohai',
    name: { zh: '月末结账', en: 'Month-end closing' },
    when: { kind: 'month-end', calendar: 'cn-office', before: 2, after: 1 },
    emergency: true,
  },
  {
    id: 'bohai-long-holidays',
    customer: 'bohai',
    name: { zh: '长假前后', en: 'Around long holidays' },
    when: { kind: 'holidays', calendar: 'cn-office', minDays: 7, before: 1, after: 1 },
  },
];

/** Of the year after `year`, so that nobody is behind it. */
export const demoVersionPlans = (year: number): RegisterRow<'version-plans'>[] =>
  customers.map((customer, i) => ({
    id: `${customer}-erp-8-5`,
    customer,
    product: 'erp',
    version: '8.5.0',
    on: `${year + 1}-0${i + 3}-01`,
    note: { zh: '新版 UDI 上报', en: 'New UDI reporting' },
  }));

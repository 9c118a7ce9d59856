/** Acme's dashboard report BR-1001, its private twin BR-1002, and its assessment AS-1001. */
import { siteFigureIds } from '@perennial/features/prevention/assessment/rules';

const shared = { tenant: 'demo-vendor', customer: 'acme', siteName: '上海工厂', timeZone: 'Asia/Shanghai' };
const at = Date.parse('2026-03-31T17:00:00Z');
const figure = { version: 1, by: 'month', filters: {}, ignored: [], skipped: 0 };
const none = { value: null, numerator: null, denominator: null };
const measured = { value: 99.999999, numerator: '9007199254740993', denominator: '9007199254740994' };

const report = {
  ...shared,
  no: 'BR-1001',
  name: '=Stock',
  owner: 'li-wei',
  side: 'vendor',
  sharing: 'everyone',
  filters: {},
  charts: [
    { metric: 'stock-accuracy', kind: 'line', by: 'month', title: 'Counts [a/b]: <b>' },
    { metric: 'trace-time', kind: 'number', by: 'month' },
  ],
  results: {
    site: 'acme-shanghai',
    from: '2026-02-01',
    to: '2026-03-31',
    at,
    figures: [
      {
        ...figure,
        ...measured,
        metric: 'stock-accuracy',
        state: 'ok',
        target: 100,
        groups: [
          { label: '2026-02', ...none },
          { label: '2026-03', ...measured },
        ],
      },
      { ...figure, ...none, metric: 'trace-time', state: 'unmapped', groups: [] },
    ],
  },
};

const assessment = {
  ...shared,
  no: 'AS-1001',
  kind: 'architecture',
  state: 'delivered',
  contract: 'acme-2026',
  customerName: 'Acme',
  site: 'acme-shanghai',
  from: at - 86_400_000,
  to: at,
  currency: 'CNY',
  hours: 16,
  version: 1,
  summary: 'One host',
  figures: { ...Object.fromEntries(siteFigureIds.map((id) => [id, null])), availability: 99.999 },
  topics: [{ id: 'availability', rating: 'poor' }],
  findings: [
    {
      topic: 'availability',
      title: 'No standby',
      observation: 'One host',
      risk: 'high',
      recommendation: 'Add one',
      cost: 6_000_050,
      annualBenefit: 12_000_000,
      assumptions: 'Two outages a year',
      withinDays: 60,
    },
  ],
  signature: { id: 'S-1', name: '吴涛', at },
};

const repositoryOf = (records) => ({
  get: async ({ tenant, customer = 'acme' }, no) =>
    records.find((one) => one.tenant === tenant && one.customer === customer && one.no === no),
});

export const biRecords = {
  dashboards: { list: async () => ({ items: [] }) },
  dashboardReports: repositoryOf([
    report,
    { ...report, no: 'BR-1002', owner: 'somebody', sharing: 'private' },
  ]),
  assessments: repositoryOf([assessment]),
};

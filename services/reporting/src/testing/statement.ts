import { balancesOf } from '@perennial/features/billing/statement/rules/view';

const period = { name: '2026', from: '2026-01-01', to: '2026-12-31' };
const ledger = [
  {
    id: 'PY-1001',
    about: 'PY-1001',
    kind: 'payment',
    date: '2026-01-02',
    amount: -123_456,
    link: '/statements/acme-2026#payments',
    reference: '=1+1<b>',
  },
];

export const aStatement = ({ id, customer }) => ({
  state: 'draft',
  text: '{}',
  hash: 'a'.repeat(64),
  statement: {
    contract: id,
    customer,
    customerName: customer,
    currency: 'CNY',
    timeZone: 'Asia/Shanghai',
    period,
    through: period.to,
    ...balancesOf(ledger, period, []),
  },
});

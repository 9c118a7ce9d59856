export { ContractBalance, CustomerBalance } from './balances.tsx';
export { RecordPayment } from './payment-forms.tsx';
export { Price, SetPrice, usePriceField } from './price.tsx';
export { useMoneyColumns } from './receivables.tsx';

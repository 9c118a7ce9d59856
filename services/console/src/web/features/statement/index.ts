export { ContractBalance, CustomerBalance } from './balances.tsx';

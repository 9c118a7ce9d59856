export { acceptedRisks } from './risks.ts';

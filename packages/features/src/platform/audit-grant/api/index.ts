export { auditPeriodField, auditPeriodOf } from './period.ts';

export { auditPeriodFields, auditPeriodIn } from './audit-period.ts';
export { RotateKey } from './rotate.tsx';
export { Keys } from './tab.tsx';

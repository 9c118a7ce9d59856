export { Summary } from './findings.tsx';
export { LazyUploads } from './lazy-uploads.ts';
export { type CheckedPlan, checkPlan, startRun, useEditedPlan } from './plan.ts';
export { planField } from './plan-field.tsx';

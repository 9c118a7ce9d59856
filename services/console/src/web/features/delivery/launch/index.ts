export { ChosenFiles } from './chosen-files.tsx';
export { Summary } from './findings.tsx';
export { type CheckedPlan, checkPlan, startRun, useEditedPlan } from './plan.ts';
export { planField } from './plan-field.tsx';
export { useReplacingFiles } from './uploads.tsx';

export { DiagnosisEvidence } from './evidence.tsx';

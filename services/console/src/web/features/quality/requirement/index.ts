export { VendorEvidence } from './evidence.tsx';

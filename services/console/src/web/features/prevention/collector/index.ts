export { EvidencePanel } from './panel.tsx';

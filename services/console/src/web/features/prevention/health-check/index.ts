export { useProbeFields } from './probe-fields.ts';
export { HealthChecksTab } from './tab.tsx';

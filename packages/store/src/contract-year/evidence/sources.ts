import type { EvidenceSource } from './source.ts';

/** The evidence of every feature. Each is read often, so it should need only a few indexed queries. */
export const evidenceSources: EvidenceSource[] = [
  // One line for each feature, in alphabetical order.
];

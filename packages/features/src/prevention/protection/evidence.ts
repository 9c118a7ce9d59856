import type { ServiceEvidence } from '../../platform/evidence/source.ts';
import { recoveryFigures } from './queries/figures.ts';

export const evidence: ServiceEvidence = {
  figures: ({ store, scope, contract, from, to }) => recoveryFigures(store, scope, contract, { from, to }),
};

import type { Evidence } from '@perennial/domain/contract-year/rules';
import type { EvidenceQuery } from './source.ts';
import { evidenceSources } from './sources.ts';

/** The evidence of a contract in a period, oldest first. */
export const collectEvidence = async (query: EvidenceQuery): Promise<Evidence[]> => {
  const { from, to, asOf } = query;
  const all = await Promise.all(evidenceSources.map((source) => source(query)));
  return all
    .flat()
    .filter(({ at, about = at }) => from <= about && about < to && at <= asOf)
    .sort((a, b) => a.at - b.at || a.id.localeCompare(b.id));
};

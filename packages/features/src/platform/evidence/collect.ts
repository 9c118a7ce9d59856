import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { evidence } from '../../registry/evidence.ts';
import { openingEvidence } from './opening.ts';
import { quarterlyReportEvidence, versionPlanEvidence } from './reports.ts';
import type { EvidenceQuery, EvidenceSource } from './source.ts';
import { workEvidence } from './work.ts';

export const evidenceSources: EvidenceSource[] = [
  quarterlyReportEvidence,
  versionPlanEvidence,
  openingEvidence,
  ...workEvidence,
  ...evidence.flatMap(({ pieces }) => pieces ?? []),
];

/** The evidence of a contract in a period, oldest first. */
export const collectEvidence = async (query: EvidenceQuery): Promise<Evidence[]> => {
  const { from, to, asOf } = query;
  const all = await Promise.all(evidenceSources.map((source) => source(query)));
  return all
    .flat()
    .filter(({ at, about = at }) => from <= about && about < to && at <= asOf)
    .sort((a, b) => a.at - b.at || a.id.localeCompare(b.id));
};

/** Reports and decisions about the contract are not work done for the customer. */
const paperwork = /^(opening\/)?(quarterly-report|annual-review|renewal|renewed|lost|version-plan)[/.]/;

/** What was delivered in a period besides tickets, including what was signed or entered since. */
export const deliveredWork = async (query: EvidenceQuery): Promise<Evidence[]> =>
  (await collectEvidence({ ...query, deliveriesOnly: true })).filter(({ id }) => !paperwork.test(id));

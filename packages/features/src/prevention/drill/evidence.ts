import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { inBoth } from '@perennial/messages/customers/contract-year';
import { approvalFor } from '@perennial/store/platform/approval/find';
import { underOneContract } from '../../platform/evidence/one-contract.ts';
import type { EvidenceSource, ServiceEvidence } from '../../platform/evidence/source.ts';
import { reportApproval } from './rules/approvals.ts';

/** Every signed report is evidence, but only a drill that passed completes an obligation. */
const drillEvidence: EvidenceSource = async ({ store, scope, from, to }) => {
  const { items } = await store.drills.list(scope);
  const pieces = items.map(async (drill): Promise<Evidence[]> => {
    const { no, site, siteName, report, result, endedAt = Infinity } = drill;
    if (!report || !result || endedAt < from || endedAt >= to) return [];
    const { approvedAt, state } = (await approvalFor(store, reportApproval(drill, report.hash))) ?? {};
    if (approvedAt === undefined || state !== 'approved') return [];
    const { outcome } = result;
    return [
      {
        id: `drill/${no}`,
        service: 'security',
        basis: 'signed',
        at: approvedAt,
        about: endedAt,
        site,
        kind: outcome === 'passed' ? 'drill' : undefined,
        title: inBoth((t) =>
          t(drill.plan.manual ? 'evidence.manualDrill' : 'evidence.drill', { no, site: siteName, outcome }),
        ),
        link: `/prevention?tab=drills&id=${no}`,
      },
    ];
  });
  return (await Promise.all(pieces)).flat();
};

export const evidence: ServiceEvidence = { pieces: underOneContract(drillEvidence) };
